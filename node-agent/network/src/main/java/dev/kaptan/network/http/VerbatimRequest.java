package dev.kaptan.network.http;

import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.transport.HttpConversation;
import org.eclipse.jetty.client.transport.HttpRequest;
import org.jspecify.annotations.Nullable;

import java.net.URI;

/**
 * A request to a Pod whose target is sent as given. Jetty's {@code path(String)} parses a target as
 * a URI reference, in which {@code //api/users} is the host {@code api} and the path {@code
 * /users}.
 */
final class VerbatimRequest extends HttpRequest {

    private final String path;
    private final @Nullable String query;

    /**
     * @param target path and query, one character for each byte
     */
    VerbatimRequest(HttpClient client, BackendEndpoint server, String target) {
        super(client, new HttpConversation(), URI.create("http://" + authority(server)));
        int mark = target.indexOf('?');
        this.path = mark < 0 ? target : target.substring(0, mark);
        this.query = mark < 0 ? null : target.substring(mark + 1);
    }

    private static String authority(BackendEndpoint server) {
        var address = server.address();
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + server.port();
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
