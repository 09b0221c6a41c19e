package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.PermitResult;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.plugin.scheduler.ReservePlugin.Reservation;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.scheduler.framework.GuardedPlugin;
import dev.kaptan.scheduler.framework.PendingPermit;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.service.concurrent.PluginGuard.PluginException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The reservations and permits of one Pod on its chosen Node. Used by one thread at a time. */
final class BindingAttempt {

    private static final Logger LOG = LoggerFactory.getLogger(BindingAttempt.class);
    private static final long DELETION_POLL_MILLIS = 200;

    private record Held(ReservePlugin plugin, Reservation reservation) {}

    /** Thrown when a permit plugin rejects the Pod. */
    static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RejectedException(String plugin, String reason) {
            super("plugin \"" + plugin + "\" rejected the Pod: " + reason, null, false, false);
        }
    }

    private final CachedPod pod;
    private final String nodeName;
    private final List<Held> held = new ArrayList<>();
    private final List<PendingPermit> permits = new ArrayList<>();
    private boolean nominated;

    BindingAttempt(CachedPod pod, String nodeName) {
        this.pod = pod;
        this.nodeName = nodeName;
    }

    void reserve(ReservePlugin plugin) {
        try {
            var reservation = plugin.reserve(pod, nodeName);
            if (reservation != null) {
                held.add(new Held(plugin, reservation));
            }
        } catch (RuntimeException | StackOverflowError | LinkageError failure) {
            throw named(plugin, failure);
        }
    }

    void permit(GuardedPlugin plugin) {
        switch (plugin.permit(pod, nodeName)) {
            case PermitResult.Allowed allowed -> {}
            case PermitResult.Rejected(String reason) ->
                    throw new RejectedException(plugin.name(), reason);
            case PermitResult.Wait wait ->
                    permits.add(plugin.startWaiting(pod, nodeName, wait.timeout()));
        }
    }

    /** Returns whether the Pod can be bound without waiting for a permit or a reservation. */
    boolean isReady() {
        return held.isEmpty() && permits.isEmpty();
    }

    /** Nominates the Node if the binding will wait for a permit or another component. */
    void nominateIfSlow(SchedulingReporter reporter) {
        nominated =
                !permits.isEmpty()
                        || held.stream()
                                .anyMatch(each ->
                                        each.reservation() instanceof SlowReservation slow
                                                && slow.willWait());
        if (nominated) {
            reporter.nominate(pod, nodeName);
        }
    }

    void withdrawNomination(SchedulingReporter reporter) {
        if (nominated) {
            reporter.nominate(pod, null);
        }
    }

    boolean holdsDevices() {
        return held.stream().anyMatch(each -> each.plugin() instanceof DeviceBinder);
    }

    /** Blocks until all plugins have allowed the Pod, and throws as soon as one rejects it. */
    void awaitPermits(BooleanSupplier podExists) throws InterruptedException {
        var decided = new Semaphore(0);
        for (var permit : permits) {
            var unused = permit.decision().thenRun(decided::release);
        }
        for (int left = permits.size(); left > 0; ) {
            if (decided.tryAcquire(DELETION_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                left--;
                permits.forEach(BindingAttempt::requireNotRejected);
            } else if (!podExists.getAsBoolean()) {
                throw new IllegalStateException("the Pod no longer exists");
            }
        }
    }

    private static void requireNotRejected(PendingPermit permit) {
        if (permit.decision().getNow(PermitResult.ALLOWED)
                instanceof PermitResult.Rejected(String reason)) {
            throw new RejectedException(permit.plugin(), reason);
        }
    }

    void preBind() {
        for (Held each : held) {
            try {
                each.reservation().preBind();
            } catch (RuntimeException failure) {
                throw named(each.plugin(), failure);
            }
        }
    }

    /** Removes the Pod from the waiting Pods of all plugins. */
    void stopWaiting() {
        permits.forEach(permit -> permit.reject("the attempt failed"));
    }

    /** Releases the reservations in reverse order. */
    void unreserve(boolean keepDevices) {
        for (Held each : held.reversed()) {
            try {
                if (!keepDevices || !(each.plugin() instanceof DeviceBinder)) {
                    each.reservation().unreserve();
                }
            } catch (RuntimeException failure) {
                LOG.warn("unreserving {}: {}", pod.id(), failure.getMessage());
            }
        }
    }

    private static PluginException named(SchedulerPlugin plugin, Throwable failure) {
        return failure instanceof PluginException named
                ? named
                : new PluginException(
                        plugin.name(),
                        failure.getMessage() == null ? failure.toString() : failure.getMessage(),
                        failure);
    }
}
