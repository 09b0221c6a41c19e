package dev.kaptan.network.http;

import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.transport.HttpConversation;
import org.eclipse.jetty.client.transport.HttpRequest;
import org.jspecify.annotations.Nullable;

import java.net.URI;

/**
 * A request to a Pod whose path and query are sent unchanged. Jetty's {@code path(String)} would
 * parse {@code //api/users} as the host {@code api} and the path {@code /users}.
 */
final class VerbatimRequest extends HttpRequest {

    private final String path;
    private final @Nullable String query;

    /**
     * Creates the request.
     *
     * @param target the path and query, with one character per byte
     */
    VerbatimRequest(HttpClient client, BackendEndpoint backendEndpoint, String target) {
        super(client, new HttpConversation(), URI.create("http://" + authority(backendEndpoint)));
        int mark = target.indexOf('?');
        this.path = mark < 0 ? target : target.substring(0, mark);
        this.query = mark < 0 ? null : target.substring(mark + 1);
    }

    private static String authority(BackendEndpoint backendEndpoint) {
        var address = backendEndpoint.address();
        return (address.contains(":") ? "[" + address + "]" : address)
                + ":"
                + backendEndpoint.port();
    }

    @Override
    public String getPath() {
        return path;
    }

    @Override
    public @Nullable String getQuery() {
        return query;
    }
}
