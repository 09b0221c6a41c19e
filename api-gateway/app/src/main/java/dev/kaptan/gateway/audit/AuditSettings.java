package dev.kaptan.gateway.audit;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The audit policy and backends. At least one backend must be set.
 *
 * @param policyFile upstream's {@code audit.k8s.io/v1 Policy}
 */
public record AuditSettings(
        Path policyFile, @Nullable LogSettings log, @Nullable WebhookSettings webhook) {

    public AuditSettings {
        if (log == null && webhook == null) {
            throw new UserException("audit events need a log or a webhook");
        }
    }

    /**
     * The audit log file and its rotation.
     *
     * @param maxBytes the file size that triggers rotation
     * @param maxBackups the number of rotated files to keep, or 0 for all
     */
    public record LogSettings(Path file, long maxBytes, int maxBackups) {
        public LogSettings {
            if (maxBytes < 1 || maxBackups < 0) {
                throw new UserException(
                        "an audit log needs a positive size and a non-negative number of backups");
            }
        }
    }

    /**
     * The audit webhook and its batching.
     *
     * @param kubeconfig the file that locates the server
     * @param initialBackoff the delay before the first retry of a failed batch; later delays are
     *     longer
     * @param bufferSize the number of events to buffer before dropping new ones
     * @param maxBatchSize the maximum number of events per batch
     * @param maxBatchWait how long to wait for a batch to fill
     * @param throttle null to send batches without a rate limit
     */
    public record WebhookSettings(
            Path kubeconfig,
            Duration initialBackoff,
            int bufferSize,
            int maxBatchSize,
            Duration maxBatchWait,
            @Nullable Throttle throttle) {
        public WebhookSettings {
            if (bufferSize < 1
                    || maxBatchSize < 1
                    || !maxBatchWait.isPositive()
                    || initialBackoff.isNegative()) {
                throw new UserException(
                        "an audit webhook needs a positive buffer size, batch size and batch wait");
            }
        }
    }

    /**
     * A rate limit.
     *
     * @param perSecond the average rate
     * @param burst the maximum burst after an idle period
     */
    public record Throttle(double perSecond, int burst) {
        public Throttle {
            if (!(perSecond > 0) || burst < 1) {
                throw new UserException("a throttle needs a positive rate and burst");
            }
        }
    }
}
