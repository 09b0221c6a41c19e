package dev.kaptan.gateway.audit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** Upstream's {@code apiserver_audit_*} meters. */
final class AuditMetrics {

    private final MeterRegistry meters;
    private final Counter events;
    private final Map<AuditLevel, Counter> levels = new EnumMap<>(AuditLevel.class);

    AuditMetrics(MeterRegistry meters) {
        this.meters = meters;
        this.events =
                Counter.builder("apiserver.audit.event")
                        .description("Audit events that were handed to the backends")
                        .register(meters);
        for (AuditLevel level : AuditLevel.values()) {
            levels.put(
                    level,
                    Counter.builder("apiserver.audit.level")
                            .description("Requests by the level that the policy has for them")
                            .tag("level", level.wireName())
                            .register(meters));
        }
    }

    /** A request has a level. */
    void decided(AuditLevel level) {
        Objects.requireNonNull(levels.get(level)).increment();
    }

    /** An event goes to the backends. */
    void written() {
        events.increment();
    }

    /**
     * Counts events that are lost.
     *
     * @param plugin upstream's name of the part that lost them: {@code log}, {@code webhook}, or
     *     {@code buffered} where the webhook's buffer was full
     */
    Counter lost(String plugin) {
        return Counter.builder("apiserver.audit.error")
                .description("Audit events that are lost")
                .tag("plugin", plugin)
                .register(meters);
    }
}
