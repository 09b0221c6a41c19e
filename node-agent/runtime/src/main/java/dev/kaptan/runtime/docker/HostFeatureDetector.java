package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;
import com.github.dockerjava.api.model.HostConfig;


import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What cannot be asked for, only tried: in the background when the engine first answers, or else by
 * the first container that needs it. What is refused is not tried again.
 */
final class HostFeatureDetector implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostFeatureDetector.class);

    private static final Duration LONGEST_TRIAL = Duration.ofSeconds(10);

    private final AtomicReference<@Nullable Thread> background = new AtomicReference<>();
    private final MemoizedFeatureProbe negativeOomScore;
    private final MemoizedFeatureProbe privileged;

    HostFeatureDetector(FeatureProbeRunner probe) {
        this.negativeOomScore =
                new MemoizedFeatureProbe(() ->
                        probe.refusal(
                                "oom-score", HostConfig.newHostConfig().withOomScoreAdj(-998)));
        this.privileged =
                new MemoizedFeatureProbe(() ->
                        probe.refusal(
                                "privileged", HostConfig.newHostConfig().withPrivileged(true)));
    }

    /** Tries what every sandbox needs, once, without making the caller wait. */
    void tryInBackground() {
        Thread thread = Thread.ofVirtual().name("engine-abilities").unstarted(this::tryQuietly);
        if (background.compareAndSet(null, thread)) {
            thread.start();
        }
    }

    private void tryQuietly() {
        try {
            oomScore(-1);
        } catch (ContainerRuntimeException e) {
            LOG.debug("What the host allows is tried again when it is needed", e);
        }
    }

    /** Ends a trial container, so that it leaves nothing behind. */
    @Override
    public void close() {
        Thread thread = background.get();
        if (thread != null) {
            try {
                thread.join(LONGEST_TRIAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** False only if it was tried and refused. */
    boolean has(RuntimeFeature ability) {
        return switch (ability) {
            case NEGATIVE_OOM_SCORE -> !negativeOomScore.isRefused();
            case PRIVILEGED -> !privileged.isRefused();
            case SECCOMP, MEMORY_LIMIT, CPU_QUOTA, CDI -> true;
            case HUGE_PAGE_LIMIT -> false; // the Engine API has no field for it
        };
    }

    /** The score that can be set: the one asked for, or 0 where no process may be protected. */
    int oomScore(int wanted) {
        if (wanted >= 0) {
            return wanted;
        }
        MemoizedFeatureProbe.FeatureProbeResult outcome = negativeOomScore.outcome();
        if (outcome.first() && outcome.refusal() != null) {
            LOG.warn(
                    "This host does not allow a negative oom_score_adj: sandboxes and guaranteed"
                            + " containers are not protected from the out-of-memory killer ({})",
                    outcome.refusal());
        }
        return outcome.refusal() == null ? wanted : 0;
    }

    /** Running such a container without its privileges would only fail later, in riddles. */
    void requirePrivileged() {
        String refusal = privileged.outcome().refusal();
        if (refusal != null) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE, "this host does not allow privileged containers: " + refusal);
        }
    }
}
