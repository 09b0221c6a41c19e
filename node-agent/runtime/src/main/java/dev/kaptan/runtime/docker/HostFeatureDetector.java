package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ulimit;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.service.http.ConnectionBudget;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Detects host features that Docker does not report, by starting test containers. A test runs in
 * the background when Docker first responds, or when a container first needs the feature. A result
 * that makes a start fail is tested again, because the engine may have been restarted with other
 * permissions.
 */
final class HostFeatureDetector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostFeatureDetector.class);

    /** What the embedded engine gives. Docker's default depends on its version. */
    private static final long OPEN_FILES = 1 << 20;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    private final AtomicReference<@Nullable Thread> background = new AtomicReference<>();
    private final MemoizedFeatureProbe negativeOomScore;
    private final MemoizedFeatureProbe privileged;

    /** By the number of open files, from the highest. */
    private final Map<Long, MemoizedFeatureProbe> openFiles =
            new TreeMap<>(Comparator.reverseOrder());

    private final FeatureProbeRunner probe;

    HostFeatureDetector(FeatureProbeRunner probe) {
        this.probe = probe;
        // An engine without CAP_SYS_RESOURCE has the hard limit of its host, as this process does.
        for (long files : List.of(OPEN_FILES, Math.min(OPEN_FILES, ConnectionBudget.fileLimit()))) {
            openFiles.put(
                    files,
                    new MemoizedFeatureProbe(() ->
                            probe.rejectionMessage(
                                    "open-files",
                                    withOpenFiles(HostConfig.newHostConfig(), files))));
        }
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
            limitOpenFiles(HostConfig.newHostConfig());
        } catch (ContainerRuntimeException | RejectedExecutionException e) {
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

    /** Sets the highest limit on open files that the engine grants. */
    void limitOpenFiles(HostConfig config) {
        for (var each : openFiles.entrySet()) {
            if (each.getValue().outcome().rejection() == null) {
                withOpenFiles(config, each.getKey());
                return;
            }
        }
    }

    private static HostConfig withOpenFiles(HostConfig config, long files) {
        return config.withUlimits(List.of(new Ulimit("nofile", files, files)));
    }

    /** The snap's AppArmor profile lets no container start with {@code no-new-privileges}. */
    boolean isSnap() {
        return DockerRuntimeInfoReader.isSnap(probe.engine().description());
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
