package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.server.Auditor;
import dev.kaptan.gateway.audit.AuditSettings;
import dev.kaptan.gateway.audit.PolicyAuditor;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.GoDuration;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.time.Clock;

/** The {@code --audit-*} flags of kube-apiserver, with its defaults. */
final class AuditFlags {

    @Option(names = "--audit-policy-file")
    private @Nullable Path policy;

    @Option(names = "--audit-log-path")
    private String log = "";

    @Option(names = "--audit-log-maxsize")
    private long maxMegabytes;

    @Option(names = "--audit-log-maxbackup")
    private int maxBackups;

    @Option(names = "--audit-webhook-config-file")
    private @Nullable Path webhook;

    @Option(names = "--audit-webhook-initial-backoff")
    private String initialBackoff = "10s";

    @Option(names = "--audit-webhook-batch-buffer-size")
    private int bufferSize = 10_000;

    @Option(names = "--audit-webhook-batch-max-size")
    private int maxBatchSize = 400;

    @Option(names = "--audit-webhook-batch-max-wait")
    private String maxBatchWait = "30s";

    /**
     * Opens the backends, which are flushed when the JVM exits. As in upstream, nothing is audited
     * without both a policy and a backend.
     *
     * @throws UserException if a value or a file is invalid
     */
    Auditor open() {
        if (policy == null || (log.isEmpty() && webhook == null)) {
            return Auditor.NONE;
        }
        var auditor =
                PolicyAuditor.of(
                        new AuditSettings(policy, logSettings(), webhookSettings()),
                        new ConfigFileWatcher(),
                        Clock.systemUTC(),
                        new CompositeMeterRegistry());
        Runtime.getRuntime().addShutdownHook(new Thread(auditor::close));
        return auditor;
    }

    private AuditSettings.@Nullable LogSettings logSettings() {
        return switch (log) {
            case "" -> null;
            case "-" -> new AuditSettings.LogSettings(Path.of("/dev/stdout"), Long.MAX_VALUE, 0);
            default ->
                    new AuditSettings.LogSettings(
                            Path.of(log),
                            maxMegabytes == 0 ? Long.MAX_VALUE : maxMegabytes << 20,
                            maxBackups);
        };
    }

    private AuditSettings.@Nullable WebhookSettings webhookSettings() {
        return webhook == null
                ? null
                : new AuditSettings.WebhookSettings(
                        webhook,
                        GoDuration.parse(initialBackoff),
                        bufferSize,
                        maxBatchSize,
                        GoDuration.parse(maxBatchWait),
                        null);
    }
}
