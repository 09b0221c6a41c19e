package dev.kaptan.runtime.cri.stream;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.StreamOptions;
import dev.kaptan.runtime.StreamSession;
import dev.kaptan.runtime.http.EngineAddress;
import dev.kaptan.runtime.http.EngineHttpClient;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.http.EngineStream;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;

/** Connects to the engine's streaming server at the URLs from CRI responses. */
public final class StreamingServerClient {

    private final Duration timeout;
    private final ScheduledExecutorService watchdog;

    /**
     * Creates the client.
     *
     * @param timeout the timeout for the server's response
     * @param watchdog aborts calls that take too long
     */
    public StreamingServerClient(Duration timeout, ScheduledExecutorService watchdog) {
        this.timeout = timeout;
        this.watchdog = watchdog;
    }

    /** Opens an exec or attach session at the URL that the engine returned for it. */
    public StreamSession connect(String url, StreamOptions options, ExitCodeResolver exit) {
        return upgraded(
                url, "v4.channel.k8s.io", stream -> SpdyStreamSession.start(stream, options, exit));
    }

    /** Opens a port-forward connection at the URL that the engine returned for the sandbox. */
    public PortConnection connectPort(String url, int port) {
        return upgraded(
                url, "portforward.k8s.io", stream -> SpdyPortConnection.start(stream, port));
    }

    private interface SessionFactory<T> {
        T create(EngineStream stream) throws IOException;
    }

    private <T> T upgraded(String url, String protocol, SessionFactory<T> sessionFactory) {
        URI address = URI.create(url);
        if (!"http".equals(address.getScheme())) {
            throw ContainerRuntimeException.of(
                    Kind.EXEC, "the engine's streaming server must not use TLS, is " + url);
        }
        var engine = new EngineAddress("tcp://" + address.getRawAuthority());
        var http = new EngineHttpClient(engine, timeout, 1, watchdog);
        try {
            return sessionFactory.create(http.upgrade(address.getRawPath(), headers(protocol)));
        } catch (EngineHttpException e) {
            throw ContainerRuntimeException.of(Kind.EXEC, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "lost the connection to the engine's streams: " + e.getMessage(),
                    e);
        }
    }

    private static Map<String, String> headers(String protocol) {
        return Map.of(
                "Connection", "Upgrade",
                "Upgrade", "SPDY/3.1",
                "X-Stream-Protocol-Version", protocol);
    }
}
