package dev.kaptan.exploration.process;

import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.process.Sandbox;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commands of an exploration.
 *
 * @param command starts the operator, which must stay in the foreground
 * @param test a shell command that replaces the generated scenarios, or null
 * @param webhookPort where the operator serves its webhooks on 127.0.0.1, if it has any
 * @param certificateDirectory where it reads their certificate; null for controller-runtime's
 *     default
 * @param jobs the most runs that take place at once
 */
public record OperatorProgram(
        List<String> command,
        @Nullable String test,
        Duration testTimeout,
        int webhookPort,
        @Nullable Path certificateDirectory,
        int jobs) {
    /** Stands for the arguments of the operator's Deployment. */
    static final String ARGUMENTS = "{args}";

    /**
     * @throws UserException if a command names the user's own kubeconfig
     */
    public OperatorProgram {
        command = List.copyOf(command);
        if (command.isEmpty()) {
            throw new UserException("the operator's command is missing; put it after --");
        }
        if (jobs < 1) {
            throw new UserException("--jobs must be at least 1");
        }
        Sandbox.requireNoOwnKubeconfig(
                Stream.concat(command.stream(), Stream.ofNullable(test)).toList());
    }

    /**
     * Returns the command with the arguments of a Deployment, unless it has others and no place for
     * them.
     */
    List<String> with(List<String> arguments) {
        return command.size() == 1
                ? Stream.concat(command.stream(), arguments.stream()).toList()
                : command.stream()
                        .flatMap(each ->
                                each.equals(ARGUMENTS) ? arguments.stream() : Stream.of(each))
                        .toList();
    }
}
