package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.extension.aggregation.ExtensionServerInvoker;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.RootCause;
import dev.kaptan.service.httpclient.Http1Response;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import javax.net.ssl.SSLException;

/** Fetches documents from extension API servers, authenticated as the API server itself. */
public final class ExtensionServerClient implements ExtensionServerInvoker {

    private static final User SELF = User.of("system:kube-aggregator", User.MASTERS_GROUP);

    /** The response size limit, which keeps an extension server from filling the heap. */
    private static final int MAX_RESPONSE_BYTES = 32 << 20;

    private final ExtensionTlsContextCache tls;

    public ExtensionServerClient(ExtensionTlsContextCache tls) {
        this.tls = tls;
    }

    @Override
    public ExtensionResponse get(ExtensionServer server, String path, Duration timeout)
            throws IOException {
        try (var connection =
                        BackendConnection.open(
                                tls.of(server), server.host(), server.port(), null, timeout);
                var connectionDeadline = new ConnectionDeadline(connection, timeout)) {
            Http1Response response = connection.get(path, headers(server));
            byte[] body = response.body().readNBytes(MAX_RESPONSE_BYTES + 1);
            if (connectionDeadline.reached()) {
                throw new SocketTimeoutException("context deadline exceeded");
            }
            if (body.length > MAX_RESPONSE_BYTES) {
                throw new IOException(
                        "the response is longer than " + MAX_RESPONSE_BYTES + " bytes");
            }
            return new ExtensionResponse(response.code(), body);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(reason(server, e), e);
        }
    }

    private static Map<String, String> headers(ExtensionServer server) {
        var headers = new HashMap<String, String>();
        RemoteUserHeaders.headers(SELF)
                .forEach(each -> headers.put(each.getKey(), each.getValue()));
        headers.put("Host", server.serverName());
        headers.put("Accept", "application/json");
        headers.put("Connection", "close");
        return headers;
    }

    /** Describes a failure in wording similar to upstream's. */
    static String reason(ExtensionServer server, Exception failure) {
        String text = RootCause.message(failure);
        if (failure instanceof SSLException) {
            return "tls: failed to verify certificate: " + text;
        }
        return failure instanceof SocketTimeoutException
                ? "context deadline exceeded"
                : "dial tcp %s:%d: %s".formatted(server.host(), server.port(), text);
    }

    /** Closes a connection when its timeout expires, even if the server is still sending. */
    private static final class ConnectionDeadline implements AutoCloseable {
        private final Thread thread;
        private volatile boolean reached;

        ConnectionDeadline(BackendConnection connection, Duration time) {
            thread =
                    Thread.ofVirtual()
                            .start(() -> {
                                try {
                                    Thread.sleep(time);
                                    reached = true;
                                    connection.close();
                                } catch (InterruptedException responded) {
                                    Thread.currentThread().interrupt();
                                }
                            });
        }

        boolean reached() {
            return reached;
        }

        @Override
        public void close() {
            thread.interrupt();
        }
    }
}
