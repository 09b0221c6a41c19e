package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.model.status.ApiException;

import java.util.List;

/**
 * The target in a proxy path: {@code name}, {@code name:port} or {@code scheme:name:port}, as
 * parsed by upstream's {@code SplitSchemeNamePort}.
 *
 * @param scheme {@code http}, {@code https} or empty
 * @param port a number or a name; empty if none was given
 */
record SchemeNamePort(String scheme, String name, String port) {

    private static final List<String> SCHEMES = List.of("", "http", "https");

    /** Parses a proxy target. {@code kind} is used only in error messages. */
    static SchemeNamePort parse(String id, String kind) {
        var parts = id.split(":", -1);
        var read =
                switch (parts.length) {
                    case 1 -> new SchemeNamePort("", parts[0], "");
                    case 2 -> new SchemeNamePort("", parts[0], parts[1]);
                    case 3 -> new SchemeNamePort(parts[0], parts[1], parts[2]);
                    default -> new SchemeNamePort("", "", "");
                };
        if (read.name.isEmpty() || !SCHEMES.contains(read.scheme)) {
            throw ApiException.badRequest("invalid %s request \"%s\"".formatted(kind, id));
        }
        return read;
    }

    boolean tls() {
        return scheme.equals("https");
    }

    /** Returns the port if it is numeric, otherwise -1. */
    int portNumber() {
        if (!port.matches("\\d{1,5}")) {
            return -1;
        }
        return Integer.parseInt(port);
    }
}
