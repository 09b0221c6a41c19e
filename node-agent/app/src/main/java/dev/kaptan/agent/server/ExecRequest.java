package dev.kaptan.agent.server;

import dev.kaptan.runtime.StreamOptions;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The parameters of an exec or attach request.
 *
 * @param command empty for attach
 * @param hangUp whether the command is terminated when its client disconnects; upstream lets it
 *     continue
 */
record ExecRequest(
        String namespace,
        String pod,
        String container,
        List<String> command,
        boolean stdin,
        boolean stdout,
        boolean stderr,
        boolean tty,
        boolean hangUp) {

    /**
     * @param path the segments {@code exec} or {@code attach}, namespace, Pod and container
     */
    static ExecRequest of(List<String> path, QueryParameters query) {
        boolean exec = path.getFirst().equals("exec");
        return new ExecRequest(
                path.get(1),
                path.get(2),
                path.get(3),
                exec ? query.all("command") : List.of(),
                flag(query, "stdin", "input"),
                flag(query, "stdout", "output"),
                flag(query, "stderr", "error"),
                flag(query, "tty", "tty"),
                exec && flag(query, "hangUp", "hangUp"));
    }

    boolean isAttach() {
        return command.isEmpty();
    }

    StreamOptions options() {
        return new StreamOptions(stdin, stdout, stderr && !tty, tty);
    }

    /** Reads a boolean query parameter that the kubelet API and the API server name differently. */
    private static boolean flag(QueryParameters query, String name, String own) {
        return isSet(query.first(name)) || isSet(query.first(own));
    }

    private static boolean isSet(@Nullable String value) {
        return "true".equals(value) || "1".equals(value);
    }
}
