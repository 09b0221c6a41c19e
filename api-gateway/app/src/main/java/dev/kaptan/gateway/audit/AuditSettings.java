package dev.kaptan.gateway.audit;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;

/**
 * What is written down, and where; at least one of the two places is there.
 *
 * @param policyFile upstream's {@code audit.k8s.io/v1 Policy}
 */
public record AuditSettings(Path policyFile, @Nullable LogSettings log, @Nullable WebhookSettings webhook) {

    public AuditSettings {
        if (log == null && webhook == null) {
            throw new IllegalArgumentException("audit events need a log or a webhook");
        }
    }

    /**
     * A file and how it is kept.
     *
     * @param largestBytes of one file, before the next begins
     * @param files how many full ones are kept beside the current one; 0 for all
     */
    public record LogSettings(Path file, long largestBytes, int files) {
        public LogSettings {
            if (largestBytes < 1 || files < 0) {
                throw new IllegalArgumentException(
                        "an audit log needs a size above 0 and a number of files from 0");
            }
        }
    }

    /**
     * A server and how it gets events.
     *
     * @param kubeconfig says where the server is
     * @param firstPause before a batch that failed is sent again; later ones are longer
     * @param waiting how many events wait for a batch before further ones are dropped
     * @param batch how many events are sent together
     * @param patience how long a batch waits to be full
     * @param throttle null where batches are sent as fast as they come
     */
    public record WebhookSettings(
            Path kubeconfig,
            Duration firstPause,
            int waiting,
            int batch,
            Duration patience,
            @Nullable Throttle throttle) {
        public WebhookSettings {
            if (waiting < 1 || batch < 1 || !patience.isPositive() || firstPause.isNegative()) {
                throw new IllegalArgumentException(
                        "an audit webhook needs a buffer, batches and a wait above 0");
            }
        }
    }

    /**
     * Bounds how often something is sent.
     *
     * @param perSecond on average
     * @param burst how many may go at once after a rest
     */
    public record Throttle(double perSecond, int burst) {
        public Throttle {
            if (!(perSecond > 0) || burst < 1) {
                throw new IllegalArgumentException("a throttle needs a rate and a burst above 0");
            }
        }
    }
}
