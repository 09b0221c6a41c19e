package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.gateway.flowcontrol.queueset.FlowControlGate;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Upstream's {@code apiserver_flowcontrol_*} meters. */
public final class FlowControlMetrics {

    private static final Set<String> READING = Set.of("get", "list", "watch");

    private final MeterRegistry meters;
    private final Set<String> levels = ConcurrentHashMap.newKeySet();

    private final LongAdder reading;
    private final LongAdder mutating;

    public FlowControlMetrics(MeterRegistry meters) {
        this.meters = meters;
        reading = inFlight("readOnly");
        mutating = inFlight("mutating");
    }

    private LongAdder inFlight(String kind) {
        var running = new LongAdder();
        Gauge.builder("apiserver.current.inflight.requests", running::sum)
                .description("Requests that are being served, watches and streams apart")
                .tag("request_kind", kind)
                .register(meters);
        return running;
    }

    /** The number of requests of this kind that are being served. */
    LongAdder running(RequestInfo request) {
        return READING.contains(request.verb()) ? reading : mutating;
    }

    /** Shows a priority level from its first request on. */
    void seen(String level, FlowControlGate gate) {
        if (levels.contains(level) || !levels.add(level)) {
            return;
        }
        Gauge.builder("apiserver.flowcontrol.current.executing.requests", () -> gate.running(level))
                .description("Requests that are being served")
                .tag("priority_level", level)
                .register(meters);
        Gauge.builder("apiserver.flowcontrol.current.inqueue.requests", () -> gate.waiting(level))
                .description("Requests that wait for a seat")
                .tag("priority_level", level)
                .register(meters);
    }

    void refused(RequestClassification flow, String reason) {
        Counter.builder("apiserver.flowcontrol.rejected.requests")
                .description("Requests that were told to come back")
                .tag("priority_level", flow.level().name())
                .tag("flow_schema", flow.schema())
                .tag("reason", reason)
                .register(meters)
                .increment();
    }
}
