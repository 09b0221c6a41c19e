package dev.kaptan.agent.boot.server;

import dev.kaptan.runtime.StreamOptions;

import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriUtils;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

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

    static final String ATTRIBUTE = "kaptan.stream";

    static ExecRequest of(UriComponents uri) {
        var path = uri.getPathSegments();
        var query = uri.getQueryParams();
        boolean exec = path.getFirst().equals("exec");
        return new ExecRequest(
                path.get(1),
                path.get(2),
                path.get(3),
                exec ? values(query, "command") : List.of(),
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

    private static List<String> values(MultiValueMap<String, String> query, String name) {
        return query.getOrDefault(name, List.of()).stream()
                .filter(Objects::nonNull)
                .map(value -> UriUtils.decode(value.replace('+', ' '), StandardCharsets.UTF_8))
                .toList();
    }

    /** Reads a boolean query parameter that the kubelet API and the API server name differently. */
    private static boolean flag(MultiValueMap<String, String> query, String name, String own) {
        return isSet(query.getFirst(name)) || isSet(query.getFirst(own));
    }

    private static boolean isSet(@Nullable String value) {
        return "true".equals(value) || "1".equals(value);
    }
}
