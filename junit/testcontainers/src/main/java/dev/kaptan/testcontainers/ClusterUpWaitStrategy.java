package dev.kaptan.testcontainers;

import org.rnorth.ducttape.TimeoutException;
import org.rnorth.ducttape.unreliables.Unreliables;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;

import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Waits until {@code kaptan up} has succeeded. Unlike a wait for a log message, it fails as soon as
 * the container exits.
 */
final class ClusterUpWaitStrategy extends AbstractWaitStrategy {

    /** The last line that a successful {@code kaptan up} prints. */
    private static final String UP = "Stop it with kaptan down";

    /** Any line about the manifests other than their count. */
    private static final Pattern MANIFEST_PROBLEM =
            Pattern.compile("^  manifests: (?!\\d+ objects from )");

    @Override
    protected void waitUntilReady() {
        try {
            Unreliables.retryUntilTrue(
                    (int) startupTimeout.toSeconds(),
                    TimeUnit.SECONDS,
                    () ->
                            getRateLimiter()
                                    .getWhenReady(() -> isUp() || !waitStrategyTarget.isRunning()));
        } catch (TimeoutException e) {
            throw new ContainerLaunchException("the cluster is not up after " + startupTimeout, e);
        }
        if (!isUp()) {
            throw new ContainerLaunchException("the container has exited");
        }
        var problems =
                output().lines().filter(MANIFEST_PROBLEM.asPredicate()).map(String::strip).toList();
        if (!problems.isEmpty()) {
            throw new ContainerLaunchException(String.join("\n", problems));
        }
    }

    private boolean isUp() {
        return output().contains(UP);
    }

    private String output() {
        return waitStrategyTarget.getLogs().strip();
    }
}
