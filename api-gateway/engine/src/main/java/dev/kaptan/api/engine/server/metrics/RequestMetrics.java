package dev.kaptan.api.engine.server.metrics;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.engine.server.exchange.RequestContext;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** Upstream's {@code apiserver_request_*} metrics. */
public final class RequestMetrics implements LongRunningTracker {

    /** Series beyond this limit are merged into one, because labels come from client paths. */
    private static final int MAX_SERIES = 4000;

    static final String DURATION_HELP = "Request latency, excluding watches and streams";

    static final Duration[] BUCKETS = {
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

    private static final double[] CERTIFICATE_BUCKETS =
            LongStream.of(1, 6, 24, 2 * 24, 7 * 24, 30 * 24, 90 * 24, 180 * 24, 360 * 24)
                    .mapToDouble(hours -> Duration.ofHours(hours).toSeconds())
                    .toArray();

    private final DeferredMeters meters;
    private final @Nullable NativeHistograms histograms;
    private final Map<RequestLabels, DistributionDataPoint> nativeDurations =
            new ConcurrentHashMap<>();
    private volatile @Nullable DistributionSummary certificateLifetime;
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

    /**
     * @param histograms null to serve only the text formats
     */
    public RequestMetrics(DeferredMeters meters, @Nullable NativeHistograms histograms) {
        this.histograms = histograms;
        this.meters = meters;
        meters.update(registry -> {
            // Registers the counter at zero, so that rates include the first termination.
            terminations(registry, RequestLabels.OTHER, 429);
            certificateLifetime =
                    DistributionSummary.builder("apiserver.client.certificate.expiration")
                            .baseUnit("seconds")
                            .description(
                                    "Remaining lifetime of the client certificate of a request")
                            .serviceLevelObjectives(CERTIFICATE_BUCKETS)
                            .register(registry);
        });
    }

    static String[] labelNames() {
        return RequestLabels.OTHER.tags().stream().map(Tag::getKey).toArray(String[]::new);
    }

    /** Returns all metrics in a format that the client accepts. */
    public ApiResponse.Document scrape(String accept) {
        return histograms != null && NativeHistograms.isAccepted(accept)
                ? histograms.scrape()
                : meters.scrape(accept);
    }

    public DeferredMeters meters() {
        return meters;
    }

    /** Records when a request's client certificate expires, which alerts use to warn in time. */
    public void onCertificate(Instant expiry) {
        long seconds = expiry.getEpochSecond() - Instant.now().getEpochSecond();
        meters.update(registry -> Objects.requireNonNull(certificateLifetime).record(seconds));
    }

    public void onCompleted(RequestContext context, int code, long nanos) {
        meters.update(registry -> record(registry, context, code, nanos));
    }

    private void record(MeterRegistry registry, RequestContext context, int code, long nanos) {
        var labels = bounded(RequestLabels.of(context.info()));
        responses
                .computeIfAbsent(new ResponseKey(labels, code), key -> counter(registry, key))
                .increment();
        if (!context.isLongRunning()) {
            durations
                    .computeIfAbsent(labels, key -> timer(registry, key))
                    .record(nanos, TimeUnit.NANOSECONDS);
            var natives = histograms;
            if (natives != null) {
                nativeDurations
                        .computeIfAbsent(labels, key -> natives.durationsOf(key.tags()))
                        .observe(nanos / 1e9);
            }
            long own = Math.max(0, nanos - context.waitNanos().sum());
            sliDurations
                    .computeIfAbsent(labels, key -> sliTimer(registry, key))
                    .record(own, TimeUnit.NANOSECONDS);
            if (isTermination(labels, code)) {
                terminations(registry, labels, code).increment();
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

    private static Counter terminations(
            MeterRegistry registry, RequestLabels requestLabels, int code) {
        return Counter.builder("apiserver.request.terminations")
                .description("Requests terminated to protect the server")
                .tags(requestLabels.tags())
                .tag("code", String.valueOf(code))
                .register(registry);
    }

    private RequestLabels bounded(RequestLabels requestLabels) {
        return responses.size() < MAX_SERIES || durations.containsKey(requestLabels)
                ? requestLabels
                : RequestLabels.OTHER;
    }

    private static Counter counter(MeterRegistry registry, ResponseKey key) {
        return Counter.builder("apiserver.request")
                .description("Completed requests")
                .tags(key.requestLabels.tags())
                .tag("code", String.valueOf(key.code))
                .register(registry);
    }

    private static Timer timer(MeterRegistry registry, RequestLabels requestLabels) {
        return Timer.builder("apiserver.request.duration")
                .description(DURATION_HELP)
                .tags(requestLabels.tags())
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    private static Timer sliTimer(MeterRegistry registry, RequestLabels requestLabels) {
        return Timer.builder("apiserver.request.sli.duration")
                .description("Request latency, excluding time spent in queues and webhooks")
                .tags(requestLabels.tags())
                .serviceLevelObjectives(SLI_BUCKETS)
                .register(registry);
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
        meters.update(registry ->
                Gauge.builder("apiserver.longrunning.requests", count::get)
                        .description("Active watches and streams")
                        .tags(requestLabels.tags())
                        .register(registry));
        return count;
    }
}
