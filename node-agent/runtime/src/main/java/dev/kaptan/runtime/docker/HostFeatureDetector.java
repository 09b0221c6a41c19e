package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.model.HostConfig;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Detects host features that Docker does not report, by starting test containers. A test runs in
 * the background when Docker first responds, or when a container first needs the feature. A result
 * that makes a start fail is tested again, because the engine may have been restarted with other
 * permissions.
 */
final class HostFeatureDetector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostFeatureDetector.class);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    private final AtomicReference<@Nullable Thread> background = new AtomicReference<>();
    private final MemoizedFeatureProbe negativeOomScore;
    private final MemoizedFeatureProbe privileged;

    HostFeatureDetector(FeatureProbeRunner probe) {
        this.negativeOomScore =
                new MemoizedFeatureProbe(() ->
                        probe.rejectionMessage(
                                "oom-score", HostConfig.newHostConfig().withOomScoreAdj(-998)));
        this.privileged =
                new MemoizedFeatureProbe(() ->
                        probe.rejectionMessage(
                                "privileged", HostConfig.newHostConfig().withPrivileged(true)));
    }

    /**
     * Tests once, in the background, whether the host allows negative OOM scores, which every
     * sandbox uses.
     */
    void detectInBackground() {
        Thread thread =
                Thread.ofVirtual().name("host-feature-detector").unstarted(this::detectQuietly);
        if (background.compareAndSet(null, thread)) {
            thread.start();
        }
    }

    private void detectQuietly() {
        try {
            oomScore(-1);
        } catch (ContainerRuntimeException e) {
            LOG.debug("Host feature detection failed, will retry when needed", e);
        }
    }

    /** Waits for a background test to finish, so that its container is not left behind. */
    @Override
    public void close() {
        Thread thread = background.get();
        if (thread != null) {
            try {
                thread.join(PROBE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns false only if the feature was tried and rejected. */
    boolean has(RuntimeFeature feature) {
        return switch (feature) {
            case NEGATIVE_OOM_SCORE -> !negativeOomScore.isRejected();
            case PRIVILEGED -> !privileged.isRejected();
            case SECCOMP,
                    CGROUPS,
                    USER_IDS,
                    MEMORY_LIMIT,
                    CPU_QUOTA,
                    CDI,
                    SUPPLEMENTAL_GROUPS_POLICY,
                    PERSISTENT_CONTAINERS ->
                    true;
            case HUGE_PAGE_LIMIT -> false; // the Engine API has no field for it
        };
    }

    /**
     * Returns the OOM score adjustment to use: the requested one, or 0 if it is negative and the
     * host does not allow that.
     */
    int oomScore(int requested) {
        if (requested >= 0) {
            return requested;
        }
        MemoizedFeatureProbe.FeatureProbeResult outcome = negativeOomScore.outcome();
        if (outcome.first() && outcome.rejection() != null) {
            LOG.warn(
                    "This host does not allow a negative oom_score_adj: sandboxes and guaranteed"
                            + " containers are not protected from the out-of-memory killer ({})",
                    outcome.rejection());
        }
        return outcome.rejection() == null ? requested : 0;
    }

    /** Tests the OOM score again if it was accepted, because it may be why a sandbox failed. */
    void onSandboxFailure() {
        if (!negativeOomScore.isRejected()) {
            negativeOomScore.forget();
        }
    }

    /** Throws if the host does not allow privileged containers. */
    void requirePrivileged() {
        if (privileged.isRejected()) {
            privileged.forget();
        }
        String rejection = privileged.outcome().rejection();
        if (rejection != null) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE, "this host does not allow privileged containers: " + rejection);
        }
    }
}
