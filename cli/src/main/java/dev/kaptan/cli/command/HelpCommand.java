package dev.kaptan.cli.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

import java.util.List;

/** Shows the help of {@code kaptan} or of one command. */
@Command(
        name = "help",
        description = "Show the help of a command.",
        footer = {"  kaptan help up", "  kaptan help token create"})
final class HelpCommand implements Runnable {

    @Parameters(paramLabel = "COMMAND", description = "Name of the command")
    private List<String> names = List.of();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        var command = spec.root().commandLine();
        for (var name : names) {
            var child = command.getSubcommands().get(name);
            if (child == null) {
                throw new UnmatchedArgumentException(command, List.of(name));
            }
            command = child;
        }
        command.usage(command.getOut());
    }
}
