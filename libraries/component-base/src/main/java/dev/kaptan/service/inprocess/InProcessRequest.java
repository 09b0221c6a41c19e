package dev.kaptan.service.inprocess;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP request to a server in this process.
 *
 * @param headers looked up regardless of case
 * @param certificates the client's certificate chain, which the server verifies; may be empty
 * @param streaming whether the client reads the response on another thread while it is written;
 *     otherwise it gets the response complete
 * @param timeout how long the client waits for a complete response; zero for the server's limit
 */
public record InProcessRequest(
        String method,
        URI uri,
        Map<String, List<String>> headers,
        byte[] body,
        List<X509Certificate> certificates,
        boolean streaming,
        Duration timeout) {

    public InProcessRequest {
        var sorted = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        sorted.putAll(headers);
        headers = Collections.unmodifiableMap(sorted);
        certificates = List.copyOf(certificates);
    }

    /** Returns the values of a header, or an empty list. */
    public List<String> header(String name) {
        return headers.getOrDefault(name, List.of());
    }
}
