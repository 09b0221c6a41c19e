package dev.kaptan.api.engine.server.flowcontrol;

import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.api.engine.server.flowcontrol.queueset.FlowControlGate;
import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Upstream's {@code apiserver_flowcontrol_*} metrics. */
final class FlowControlMetrics {

    private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");

    private final DeferredMeters meters;
    private final Set<String> levels = ConcurrentHashMap.newKeySet();

    private final LongAdder reading;
    private final LongAdder mutating;
    private @Nullable MultiGauge nominalSeats;
    private volatile FlowControlRules published = FlowControlRules.NONE;

    FlowControlMetrics(DeferredMeters meters) {
        this.meters = meters;
        reading = inFlight("readOnly");
        mutating = inFlight("mutating");
    }

    private LongAdder inFlight(String kind) {
        var running = new LongAdder();
        meters.update(registry ->
                Gauge.builder("apiserver.current.inflight.requests", running::sum)
                        .description("In-flight requests, excluding watches and streams")
                        .tag("request_kind", kind)
                        .register(registry));
        return running;
    }

    /** Returns the in-flight counter for the request's kind: read-only or mutating. */
    LongAdder inFlightCounter(RequestInfo request) {
        return READ_VERBS.contains(request.verb()) ? reading : mutating;
    }

    /** Registers the gauges of a priority level on its first request. */
    void registerLevel(String level, FlowControlGate gate) {
        if (levels.contains(level) || !levels.add(level)) {
            return;
        }
        meters.update(registry ->
                Gauge.builder(
                                "apiserver.flowcontrol.current.executing.requests",
                                () -> gate.running(level))
                        .description("Requests that are executing")
                        .tag("priority_level", level)
                        .register(registry));
        meters.update(registry ->
                Gauge.builder(
                                "apiserver.flowcontrol.current.inqueue.requests",
                                () -> gate.waiting(level))
                        .description("Requests queued for a seat")
                        .tag("priority_level", level)
                        .register(registry));
    }

    /** Publishes the nominal seats of all priority levels if the rules have changed. */
    void publishLimits(FlowControlRules rules, FlowControlGate gate) {
        if (rules != published) {
            published = rules;
            meters.update(registry -> register(registry, gate));
        }
    }

    /**
     * Concurrent calls would register a level's gauge twice, which Micrometer logs as a warning.
     */
    private synchronized void register(MeterRegistry registry, FlowControlGate gate) {
        if (nominalSeats == null) {
            nominalSeats =
                    MultiGauge.builder("apiserver.flowcontrol.nominal.limit.seats")
                            .description("Seats of a priority level before lending and borrowing")
                            .register(registry);
        }
        var rules = published;
        nominalSeats.register(
                rules.levels().stream()
                        .map(level ->
                                MultiGauge.Row.of(
                                        Tags.of("priority_level", level.name()),
                                        gate.nominalSeats(rules, level.name())))
                        .toList(),
                true);
    }

    void recordRejection(RequestClassification requestClassification, String reason) {
        meters.update(registry ->
                Counter.builder("apiserver.flowcontrol.rejected.requests")
                        .description("Requests rejected by flow control")
                        .tag("priority_level", requestClassification.level().name())
                        .tag("flow_schema", requestClassification.schema())
                        .tag("reason", reason)
                        .register(registry)
                        .increment());
    }
}
