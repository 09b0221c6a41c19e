package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.PermitResult;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.WaitingPod;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A Pod that waits for one permit plugin.
 *
 * @param decision completes with {@code Allowed} or {@code Rejected}
 */
public record PendingPermit(
        String plugin, PodInfo pod, String nodeName, CompletableFuture<PermitResult> decision)
        implements WaitingPod {

    /** Upstream's {@code maxTimeout}. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(15);

    static PendingPermit start(String plugin, PodInfo pod, String nodeName, Duration timeout) {
        long millis = (timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout).toMillis();
        var late = new PermitResult.Rejected("not allowed within " + millis + " ms");
        return new PendingPermit(
                plugin,
                pod,
                nodeName,
                new CompletableFuture<PermitResult>()
                        .completeOnTimeout(late, millis, TimeUnit.MILLISECONDS));
    }

    @Override
    public void allow() {
        decision.complete(PermitResult.ALLOWED);
    }

    @Override
    public void reject(String reason) {
        decision.complete(new PermitResult.Rejected(reason));
    }
}
