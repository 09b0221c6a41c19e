package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.gateway.http.RequestLifecycleFilter;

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

/** Upstream's {@code apiserver_request_*} meters. */
public final class RequestMetrics implements RequestLifecycleFilter.CompletionListener, LongRunningTracker {

    /** Paths are the clients' choice: beyond this many series all go into one. */
    private static final int MAX_SERIES = 4000;

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5), Duration.ofMillis(25), Duration.ofMillis(100),
        Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(5),
        Duration.ofSeconds(15), Duration.ofSeconds(60)
    };

    /** With those that Kubernetes' service level objectives name: 1, 5 and 30 seconds. */
    private static final Duration[] OWN_BUCKETS = {
        Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(200),
        Duration.ofMillis(400), Duration.ofMillis(600), Duration.ofMillis(800),
        Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(5),
        Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(60)
    };

    private final MeterRegistry meters;
    private final Map<RequestLabels, Timer> durations = new ConcurrentHashMap<>();
    private final Map<RequestLabels, Timer> ownDurations = new ConcurrentHashMap<>();
    private final Map<ResponseKey, Counter> answers = new ConcurrentHashMap<>();
    private final Map<RequestLabels, AtomicInteger> running = new ConcurrentHashMap<>();

    private record ResponseKey(RequestLabels series, int code) {}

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
        terminations(RequestLabels.OTHER, 429); // rates begin with the first one
    }

    @Override
    public void answered(RequestContext call, int code, long nanos) {
        var series = bounded(RequestLabels.of(call.info()));
        answers.computeIfAbsent(new ResponseKey(series, code), this::counter).increment();
        if (!call.longRunning()) {
            durations.computeIfAbsent(series, this::timer).record(nanos, TimeUnit.NANOSECONDS);
            long own = Math.max(0, nanos - call.waited().sum());
            ownDurations.computeIfAbsent(series, this::ownTimer).record(own, TimeUnit.NANOSECONDS);
            if (endedInSelfDefence(series, code)) {
                terminations(series, code).increment();
            }
        }
    }

    /** An eviction that a budget does not allow is a 429 of another kind. */
    private static boolean endedInSelfDefence(RequestLabels series, int code) {
        return code == 504 || (code == 429 && !series.subresource.equals("eviction"));
    }

    private Counter terminations(RequestLabels series, int code) {
        return Counter.builder("apiserver.request.terminations")
                .description("Requests that were ended to protect the server")
                .tags(series.tags())
                .tag("code", String.valueOf(code))
                .register(meters);
    }

    private RequestLabels bounded(RequestLabels series) {
        return answers.size() < MAX_SERIES || durations.containsKey(series) ? series : RequestLabels.OTHER;
    }

    private Counter counter(ResponseKey answered) {
        return Counter.builder("apiserver.request")
                .description("Requests answered")
                .tags(answered.series.tags())
                .tag("code", String.valueOf(answered.code))
                .register(meters);
    }

    private Timer timer(RequestLabels series) {
        return Timer.builder("apiserver.request.duration")
                .description("Time to answer, watches and streams apart")
                .tags(series.tags())
                .serviceLevelObjectives(BUCKETS)
                .register(meters);
    }

    private Timer ownTimer(RequestLabels series) {
        return Timer.builder("apiserver.request.sli.duration")
                .description("As the duration, without waits for a turn and for webhooks")
                .tags(series.tags())
                .serviceLevelObjectives(OWN_BUCKETS)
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

    private AtomicInteger gauge(RequestLabels series) {
        var count = new AtomicInteger();
        io.micrometer.core.instrument.Gauge.builder("apiserver.longrunning.requests", count::get)
                .description("Watches and streams that run")
                .tags(series.tags())
                .strongReference(true)
                .register(meters);
        return count;
    }
}
