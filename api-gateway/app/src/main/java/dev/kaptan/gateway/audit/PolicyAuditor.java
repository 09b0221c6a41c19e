package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.server.Auditor;
import dev.kaptan.api.engine.server.exchange.AuditRecorder;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.plugin.authentication.User;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Audits requests according to a policy, and owns the backends that receive the events. */
public final class PolicyAuditor implements Auditor, AutoCloseable {

    private final Supplier<AuditPolicy> policy;
    private final UnionAuditSink trail;

    private final Clock clock;

    private PolicyAuditor(Supplier<AuditPolicy> policy, UnionAuditSink trail, Clock clock) {
        this.policy = policy;
        this.trail = trail;

        this.clock = clock;
    }

    /**
     * Loads the audit policy and opens the backends.
     *
     * @param files reloads the policy and the webhook's configuration
     * @throws IllegalArgumentException if a file is invalid
     */
    public static PolicyAuditor of(
            AuditSettings settings, ConfigFileWatcher files, Clock clock, MeterRegistry meters) {

        var file = settings.policyFile();
        Supplier<AuditPolicy> policy =
                files.watch(List.of(file), _ -> AuditPolicyFile.read(file), ReloadListener.NONE);
        var metrics = new AuditMetrics(meters);
        var backends = new ArrayList<AuditBackend>();
        var log = settings.log();
        if (log != null) {
            backends.add(
                    log.file().toString().equals("-")
                            ? new StandardOutputBackend()
                            : AuditLogBackend.open(log, clock, metrics));
        }
        var webhook = settings.webhook();
        if (webhook != null) {
            backends.add(AuditWebhookBackend.open(webhook, files, metrics));
        }
        return new PolicyAuditor(policy, new UnionAuditSink(backends, metrics), clock);
    }

    /** Flushes the remaining events for at most a few seconds. */
    @Override
    public void close() {
        trail.close();
    }

    @Override
    public AuditRecorder begin(Exchange exchange, @Nullable User user) {
        var context = exchange.context();
        AuditPolicy.RequestAuditConfig decision = policy.get().decide(user, context.info());
        trail.metrics().recordLevel(decision.level());
        if (decision.level() == AuditLevel.NONE) {
            return AuditRecorder.NONE;
        }
        String query = exchange.rawQuery();
        var audited =
                new AuditedRequest(
                        new AuditRequestInfo(
                                exchange.auditId(),
                                user,
                                context.info(),
                                context.isLongRunning(),
                                exchange.rawPath() + (query == null ? "" : "?" + query),
                                exchange.remoteAddress(),
                                Objects.requireNonNullElse(exchange.header("User-Agent"), ""),
                                clock.instant()
                                        .minusNanos(System.nanoTime() - exchange.startNanos())),
                        decision,
                        trail,
                        clock);
        if (user != null) {
            audited.received();
        }
        return audited;
    }
}
