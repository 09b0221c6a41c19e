package dev.kaptan.client.connect;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Records API server requests under client-go's metric names ({@code rest_client_requests_total}
 * and {@code rest_client_request_duration_seconds}). A watch counts as complete when its stream
 * starts.
 */
public final class RestClientMetrics implements Interceptor {

    /** Bounds the map of start times, because an abandoned request may never report completion. */
    private static final int MAX_TRACKED_REQUESTS = 1000;

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(4),
        Duration.ofSeconds(15),
        Duration.ofSeconds(60)
    };

    private final MeterRegistry registry;
    private final Map<UUID, Long> starts = new ConcurrentHashMap<>();

    public RestClientMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Records the request's start time. fabric8 calls this just before sending; its earlier hooks
     * see a different request ID.
     */
    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        if (starts.size() >= MAX_TRACKED_REQUESTS) {
            starts.clear();
        }
        starts.put(request.id(), System.nanoTime());
        return consumer;
    }

    @Override
    public void after(
            HttpRequest request,
            HttpResponse<?> response,
            AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        ended(request, String.valueOf(response.code()));
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        ended(request, "<error>");
    }

    private void ended(HttpRequest request, String code) {
        String host = request.uri().getAuthority();
        registry.counter(
                        "rest.client.requests",
                        "code",
                        code,
                        "method",
                        request.method(),
                        "host",
                        host)
                .increment();
        Long start = starts.remove(request.id());
        if (start != null) {
            Timer.builder("rest.client.request.duration")
                    .tags("verb", request.method(), "host", host)
                    .serviceLevelObjectives(BUCKETS)
                    .register(registry)
                    .record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        }
    }
}
