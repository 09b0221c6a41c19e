package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.gateway.http.RequestLifecycleFilter;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Upstream's {@code apiserver_request_*} metrics. */
public final class RequestMetrics
        implements RequestLifecycleFilter.CompletionListener, LongRunningTracker {

    /** Series beyond this limit are merged into one, because labels come from client paths. */
    private static final int MAX_SERIES = 4000;

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5), Duration.ofMillis(25), Duration.ofMillis(100),
        Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(5),
        Duration.ofSeconds(15), Duration.ofSeconds(60)
    };

    /** Histogram buckets that include the Kubernetes SLO thresholds: 1, 5 and 30 seconds. */
    private static final Duration[] SLI_BUCKETS = {
        Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(200),
        Duration.ofMillis(400), Duration.ofMillis(600), Duration.ofMillis(800),
        Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(5),
        Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(60)
    };

    private final MeterRegistry meters;
    private final Map<RequestLabels, Timer> durations = new ConcurrentHashMap<>();
    private final Map<RequestLabels, Timer> sliDurations = new ConcurrentHashMap<>();
    private final Map<ResponseKey, Counter> responses = new ConcurrentHashMap<>();
    private final Map<RequestLabels, AtomicInteger> running = new ConcurrentHashMap<>();

    private record ResponseKey(RequestLabels requestLabels, int code) {}

    private record RequestLabels(
            String verb,
            String group,
            String version,
            String resource,
            String subresource,
            String scope) {
        static final RequestLabels OTHER = new RequestLabels("other", "", "", "", "", "");

        static RequestLabels of(RequestInfo info) {
            return info.resourceRequest()
                    ? new RequestLabels(
                            verb(info.verb()),
                            info.apiGroup(),
                            info.apiVersion(),
                            info.resource(),
                            info.subresource(),
                            scope(info))
                    : new RequestLabels(info.verb().toUpperCase(Locale.ROOT), "", "", "", "", "");
        }

        private static String verb(String verb) {
            return switch (verb) {
                case "create" -> "POST";
                case "update" -> "PUT";
                default -> verb.toUpperCase(Locale.ROOT);
            };
        }

        private static String scope(RequestInfo info) {
            if (!info.name().isEmpty() || info.verb().equals("create")) {
                return "resource";
            }
            return info.namespace().isEmpty() ? "cluster" : "namespace";
        }

        Tags tags() {
            return Tags.of(
                    "verb", verb,
                    "group", group,
                    "version", version,
                    "resource", resource,
                    "subresource", subresource,
                    "scope", scope,
                    "component", "apiserver");
        }
    }

    public RequestMetrics(MeterRegistry meters) {
        this.meters = meters;
        // Registers the counter at zero, so that rates include the first termination.
        terminations(RequestLabels.OTHER, 429);
    }

    @Override
    public void onCompleted(RequestContext requestContext, int code, long nanos) {
        var requestLabels = bounded(RequestLabels.of(requestContext.info()));
        responses.computeIfAbsent(new ResponseKey(requestLabels, code), this::counter).increment();
        if (!requestContext.isLongRunning()) {
            durations
                    .computeIfAbsent(requestLabels, this::timer)
                    .record(nanos, TimeUnit.NANOSECONDS);
            long own = Math.max(0, nanos - requestContext.waitNanos().sum());
            sliDurations
                    .computeIfAbsent(requestLabels, this::sliTimer)
                    .record(own, TimeUnit.NANOSECONDS);
            if (isTermination(requestLabels, code)) {
                terminations(requestLabels, code).increment();
            }
        }
    }

    /**
     * Returns whether the server timed out or shed the request. A 429 for an eviction does not
     * count, because it comes from a PodDisruptionBudget.
     */
    private static boolean isTermination(RequestLabels requestLabels, int code) {
        return code == 504 || (code == 429 && !requestLabels.subresource.equals("eviction"));
    }

    private Counter terminations(RequestLabels requestLabels, int code) {
        return Counter.builder("apiserver.request.terminations")
                .description("Requests terminated to protect the server")
                .tags(requestLabels.tags())
                .tag("code", String.valueOf(code))
                .register(meters);
    }

    private RequestLabels bounded(RequestLabels requestLabels) {
        return responses.size() < MAX_SERIES || durations.containsKey(requestLabels)
                ? requestLabels
                : RequestLabels.OTHER;
    }

    private Counter counter(ResponseKey key) {
        return Counter.builder("apiserver.request")
                .description("Completed requests")
                .tags(key.requestLabels.tags())
                .tag("code", String.valueOf(key.code))
                .register(meters);
    }

    private Timer timer(RequestLabels requestLabels) {
        return Timer.builder("apiserver.request.duration")
                .description("Request latency, excluding watches and streams")
                .tags(requestLabels.tags())
                .serviceLevelObjectives(BUCKETS)
                .register(meters);
    }

    private Timer sliTimer(RequestLabels requestLabels) {
        return Timer.builder("apiserver.request.sli.duration")
                .description("Request latency, excluding time spent in queues and webhooks")
                .tags(requestLabels.tags())
                .serviceLevelObjectives(SLI_BUCKETS)
                .register(meters);
    }

    @Override
    public ActiveRequest begin(RequestInfo info) {
        var count = running.computeIfAbsent(RequestLabels.of(info), this::gauge);
        count.incrementAndGet();
        var ended = new AtomicBoolean();
        return () -> {
            if (ended.compareAndSet(false, true)) {
                count.decrementAndGet();
            }
        };
    }

    private AtomicInteger gauge(RequestLabels requestLabels) {
        var count = new AtomicInteger();
        io.micrometer.core.instrument.Gauge.builder("apiserver.longrunning.requests", count::get)
                .description("Active watches and streams")
                .tags(requestLabels.tags())
                .strongReference(true)
                .register(meters);
        return count;
    }
}
