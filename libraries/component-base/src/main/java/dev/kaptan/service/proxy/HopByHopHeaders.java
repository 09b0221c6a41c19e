package dev.kaptan.service.proxy;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The hop-by-hop headers, which a proxy must not forward (RFC 9110 section 7.6.1).
 *
 * @param named the names listed in the {@code Connection} header, in lower case
 */
public record HopByHopHeaders(List<String> named) {

    private static final Set<String> ALWAYS =
            Set.of(
                    "connection",
                    "keep-alive",
                    "proxy-authenticate",
                    "proxy-authorization",
                    "proxy-connection",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    "expect");

    public HopByHopHeaders {
        named = List.copyOf(named);
    }

    /**
     * Creates the set of hop-by-hop headers from the values of a message's {@code Connection}
     * header.
     */
    public static HopByHopHeaders of(Stream<String> connection) {
        return new HopByHopHeaders(
                connection
                        .flatMap(value -> Arrays.stream(value.split(",")))
                        .map(name -> name.strip().toLowerCase(Locale.ROOT))
                        .toList());
    }

    /** Returns the given headers without the hop-by-hop ones. */
    public static List<Map.Entry<String, String>> without(List<Map.Entry<String, String>> headers) {
        var own =
                of(
                        headers.stream()
                                .filter(header -> header.getKey().equalsIgnoreCase("Connection"))
                                .map(Map.Entry::getValue));
        return headers.stream()
                .filter(header -> !own.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .toList();
    }

    /** Returns whether the header with this lower-case name is a hop-by-hop header. */
    public boolean contains(String name) {
        return ALWAYS.contains(name) || named.contains(name);
    }
}
