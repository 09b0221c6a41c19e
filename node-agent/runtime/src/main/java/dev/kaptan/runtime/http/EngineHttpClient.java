package dev.kaptan.runtime.http;

import com.github.dockerjava.transport.DockerHttpClient;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.httpclient.Http1Response;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The HTTP client for a container engine, also used as docker-java's transport. It opens a
 * connection for each call, which takes only 0.1 ms on a Unix socket. There is no pool that could
 * go stale when the engine restarts.
 */
public final class EngineHttpClient implements DockerHttpClient {

    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int MAX_ERROR_BYTES = 64 << 10;

    private final EngineAddress address;
    private final Duration callTimeout;
    private final Semaphore calls;
    private final ScheduledExecutorService watchdog;
    private final ApiVersionNegotiator version;

    /** Creates a client for an endpoint with unversioned paths. */
    public EngineHttpClient(
            EngineAddress address,
            Duration callTimeout,
            int concurrentCalls,
            ScheduledExecutorService watchdog) {
        this(address, callTimeout, concurrentCalls, watchdog, 0);
    }

    /**
     * Creates a client that negotiates the API version.
     *
     * @param callTimeout the time after which an unresponsive engine counts as unavailable
     * @param concurrentCalls the limit on concurrent calls, excluding streams
     * @param watchdog aborts calls that take too long
     * @param newestApi the highest minor version of Docker Engine API 1.x to use; 0 for unversioned
     *     paths
     */
    public EngineHttpClient(
            EngineAddress address,
            Duration callTimeout,
            int concurrentCalls,
            ScheduledExecutorService watchdog,
            int newestApi) {
        this.address = address;
        this.callTimeout = callTimeout;
        this.calls = new Semaphore(concurrentCalls, true);
        this.watchdog = watchdog;
        this.version = new ApiVersionNegotiator(newestApi);
    }

    @Override
    public EngineResponse execute(Request request) {
        try (InputStream body = request.body()) {
            byte[] bytes = body == null ? request.bodyBytes() : body.readAllBytes();
            return callWithPermit(request.method(), request.path(), request.headers(), bytes);
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    /**
     * Sends one request and returns the whole response, whatever its status. Waits if the limit on
     * concurrent calls is reached.
     */
    public EngineResponse call(String method, String target, byte @Nullable [] body) {
        return callWithPermit(method, target, Map.of(), body);
    }

    /** Makes an inherently slow call, which does not count against the concurrency limit. */
    public EngineResponse longRunningCall(String method, String target, Duration extraTimeout) {
        return exchange(method, target, Map.of(), null, callTimeout.plus(extraTimeout));
    }

    private EngineResponse callWithPermit(
            String method, String target, Map<String, String> headers, byte @Nullable [] body) {
        calls.acquireUninterruptibly();
        try {
            return exchange(method, target, headers, body, callTimeout);
        } finally {
            calls.release();
        }
    }

    private EngineResponse exchange(
            String method,
            String target,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration timeout) {
        var engineResponse = unversioned(method, versioned(target), headers, body, timeout);
        if (engineResponse.getStatusCode() == 400) {
            version.check(400, engineResponse.text());
        }
        return engineResponse;
    }

    private String versioned(String target) {
        return version.prefix(() -> unversioned("GET", "/version", Map.of(), null, callTimeout))
                + target;
    }

    private EngineResponse unversioned(
            String method,
            String target,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration timeout) {
        try (var connection = new EngineConnection(address.connect())) {
            return withDeadline(
                    connection, timeout, () -> exchange(connection, method, target, headers, body));
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private EngineResponse exchange(
            EngineConnection connection,
            String method,
            String target,
            Map<String, String> headers,
            byte @Nullable [] body)
            throws IOException {
        connection.send(method, target, headers, body);
        Http1Response response = connection.receive(method);
        byte[] bytes = response.body().readNBytes(MAX_RESPONSE_BYTES);
        if (bytes.length == MAX_RESPONSE_BYTES) {
            throw new IOException("the engine's response to " + target + " is larger than 64 MiB");
        }
        return new EngineResponse(response, bytes);
    }

    /** Opens a streaming response. The call timeout applies only until the headers arrive. */
    public EngineStream stream(String method, String target) {
        return open(method, target, Map.of(), null, callTimeout);
    }

    /**
     * Like {@link #stream}, but waits longer for the response headers, as an image pull requires.
     */
    public EngineStream slowStartingStream(
            String method, String target, Map<String, String> headers, Duration extraTimeout) {
        return open(method, target, headers, null, callTimeout.plus(extraTimeout));
    }

    /** Posts a tar archive, and opens the streaming response. */
    public EngineStream upload(
            String target, Map<String, String> others, byte[] archive, Duration extraTimeout) {
        var headers = new HashMap<>(others);
        headers.put("Content-Type", "application/x-tar");
        return open("POST", target, headers, archive, callTimeout.plus(extraTimeout));
    }

    /**
     * Sends an exec or attach request and upgrades the connection to Docker's raw stream protocol.
     */
    public EngineStream upgrade(String target, byte[] json) {
        var headers = new HashMap<String, String>();
        headers.put("Connection", "Upgrade");
        headers.put("Upgrade", "tcp");
        headers.put("Content-Type", "application/json");
        return open("POST", target, headers, json, callTimeout);
    }

    /**
     * Upgrades the connection to another protocol.
     *
     * @param headers must include {@code Upgrade}
     */
    public EngineStream upgrade(String target, Map<String, String> headers) {
        return open("POST", target, headers, null, callTimeout);
    }

    private EngineStream open(
            String method,
            String target,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration timeout) {
        String path = versioned(target);
        EngineConnection connection = connect();
        try {
            return withDeadline(
                    connection,
                    timeout,
                    () -> {
                        connection.send(method, path, headers, body);
                        return opened(connection, connection.receive(method));
                    });
        } catch (IOException e) {
            connection.close();
            throw unavailable(e);
        } catch (EngineHttpException e) {
            connection.close();
            version.check(e.status(), String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private EngineConnection connect() {
        try {
            return new EngineConnection(address.connect());
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private static EngineStream opened(EngineConnection connection, Http1Response response)
            throws IOException {
        if (response.code() >= 300) {
            byte[] error = response.body().readNBytes(MAX_ERROR_BYTES);
            throw new EngineHttpException(
                    response.code(), new String(error, StandardCharsets.UTF_8));
        }
        return new EngineStream(connection, response);
    }

    private interface HttpOperation<T> {
        T run() throws IOException;
    }

    /**
     * Runs the operation and closes the connection if it exceeds the timeout. Java's Unix socket
     * channels have no read timeout.
     */
    private <T> T withDeadline(
            EngineConnection connection, Duration timeout, HttpOperation<T> httpOperation)
            throws IOException {
        var late = new AtomicBoolean();
        var alarm =
                watchdog.schedule(
                        () -> {
                            late.set(true);
                            connection.close();
                        },
                        timeout.toMillis(),
                        TimeUnit.MILLISECONDS);
        try {
            return httpOperation.run();
        } catch (IOException e) {
            throw late.get() ? new IOException("no response within " + timeout, e) : e;
        } finally {
            alarm.cancel(false);
        }
    }

    private ContainerRuntimeException unavailable(IOException e) {
        if (e instanceof ClosedByInterruptException || Thread.currentThread().isInterrupted()) {
            return ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.OTHER,
                    "interrupted while calling the container engine",
                    e);
        }
        return ContainerRuntimeException.of(
                ContainerRuntimeException.Kind.ENGINE_UNAVAILABLE,
                "the container engine at "
                        + address
                        + " is not responding: "
                        + e.getMessage()
                        + advice(String.valueOf(e.getMessage())),
                e);
    }

    /** Returns a hint based on the kernel's error message for a failed connection (connect(2)). */
    private static String advice(String error) {
        return switch (error) {
            case "Permission denied" ->
                    "; add your user to the group docker (sudo usermod -aG docker NAME), then log"
                            + " in again";
            case "No such file or directory", "Connection refused" ->
                    "; start Docker, or run kaptan up as root on Linux, which provides its own"
                            + " engine";
            default -> "";
        };
    }

    /** Nothing is kept open between calls. */
    @Override
    public void close() {}
}
