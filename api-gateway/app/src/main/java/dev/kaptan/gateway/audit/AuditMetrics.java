package dev.kaptan.gateway.audit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Upstream's {@code apiserver_audit_*} metrics. */
final class AuditMetrics {

    private final MeterRegistry meters;
    private final Counter events;
    private final Map<AuditLevel, Counter> levels = new EnumMap<>(AuditLevel.class);

    AuditMetrics(MeterRegistry meters) {
        this.meters = meters;
        this.events =
                Counter.builder("apiserver.audit.event")
                        .description("Audit events sent to the backends")
                        .register(meters);
        for (AuditLevel level : AuditLevel.values()) {
            levels.put(
                    level,
                    Counter.builder("apiserver.audit.level")
                            .description("Requests by audit policy level")
                            .tag("level", level.wireName())
                            .register(meters));
        }
    }

    /** Counts a request at its audit level. */
    void recordLevel(AuditLevel level) {
        Objects.requireNonNull(levels.get(level)).increment();
    }

    /** Counts an event that is sent to the backends. */
    void recordEvent() {
        events.increment();
    }

    /**
     * Returns the counter of lost events.
     *
     * @param plugin upstream's name for the backend that lost them: {@code log}, {@code webhook},
     *     or {@code buffered} if the webhook's buffer was full
     */
    Counter errorCounter(String plugin) {
        return Counter.builder("apiserver.audit.error")
                .description("Audit events that were lost")
                .tag("plugin", plugin)
                .register(meters);
    }
}
