package dev.kaptan.agent.server;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The permission on a Node that a request to its kubelet API needs (KEP-2862).
 *
 * @param subresources any of them suffices; they are tried in this order
 */
record KubeletPermission(String verb, List<String> subresources) {
    private static final String PROXY = "proxy";

    /**
     * A path that the web server routes as it is written: no escapes, parameters or dot segments.
     */
    private static final Pattern PLAIN_PATH = Pattern.compile("(/[\\w-][\\w.-]*+)++/?");

    /**
     * Returns upstream's permission, except that a stream to a container needs {@code create} also
     * if it is opened with GET, so that a role for reading cannot run commands.
     *
     * @param path the path as it was sent
     */
    static KubeletPermission of(String method, String path) {
        if (!PLAIN_PATH.matcher(path).matches()) {
            return new KubeletPermission("*", List.of(PROXY));
        }
        var verb = verb(method);
        return switch (path.split("/")[1]) {
            case "pods", "runningpods" -> new KubeletPermission(verb, List.of("pods", PROXY));
            case "healthz" -> new KubeletPermission(verb, List.of("healthz", PROXY));
            case "configz" -> new KubeletPermission(verb, List.of("configz", PROXY));
            case "stats" -> new KubeletPermission(verb, List.of("stats"));
            case "metrics" -> new KubeletPermission(verb, List.of("metrics"));
            case "logs" -> new KubeletPermission(verb, List.of("log"));
            case "checkpoint" -> new KubeletPermission(verb, List.of("checkpoint"));
            case "exec", "attach", "portForward", "run" ->
                    new KubeletPermission("create", List.of(PROXY));
            default -> new KubeletPermission(verb, List.of(PROXY));
        };
    }

    private static String verb(String method) {
        return switch (method) {
            case "GET", "HEAD" -> "get";
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH", "DELETE" -> method.toLowerCase(Locale.ROOT);
            default -> "*";
        };
    }

    /** Returns the permission as upstream's kubelet names it in a 403. */
    @Override
    public String toString() {
        return "verb=%s, resource=nodes, subresource(s)=[%s]"
                .formatted(verb, String.join(" ", subresources));
    }
}
