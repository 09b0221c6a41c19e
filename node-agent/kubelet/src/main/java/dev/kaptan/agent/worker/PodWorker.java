package dev.kaptan.agent.worker;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.plan.LostContainers;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;
import dev.kaptan.client.event.SyncErrorReporter;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.trace.TracedPod;
import dev.kaptan.helpers.time.Backoff;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Syncs one Pod from when it is first seen until it is fully removed. It holds a thread only while
 * it works or waits for a time, because a parked thread keeps its stack.
 */
final class PodWorker {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);

    /** The value that a sync returns as its next sync time once the Pod is fully removed. */
    private static final Instant DONE = Instant.MIN.plusSeconds(1);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY = Duration.ofMinutes(1);

    /** How often to recheck a deferred resize, a failed cgroup update or a failed pull. */
    private static final Duration RECHECK = Duration.ofSeconds(10);

    /** How often to retry admitting a Pod that must wait for other Pods to terminate. */
    private static final Duration ADMISSION_RETRY = Duration.ofSeconds(1);

    /**
     * The Pod age after which each sync starts its own trace instead of joining the startup trace.
     */
    private static final Duration STARTUP_WINDOW = Duration.ofHours(1);

    private final String uid;
    private final PodWorkerContext context;
    private final Set<String> waitingForCapacity;
    private final Executor threads;
    private final Runnable onExit;
    private final PodStatusWriter statusWriter;
    private final SyncErrorReporter<String, Pod> errors;
    private final PodWorkerState workerState = new PodWorkerState();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();
    private final Instant firstSeen;
    private boolean hasRun;
    private boolean deadlineReported;
    private @Nullable Pod lastKnown;

    /** When the current sync's plan needs the next one, even if this one fails. */
    private Instant planned = Instant.MAX;

    private boolean wake;
    private boolean hasThread;

    /** The time of the next sync while the worker waits for it; null while it works. */
    private @Nullable Instant waitingUntil;

    private final AtomicBoolean configChanged = new AtomicBoolean();
    private Duration retry = FIRST_RETRY;
    private volatile boolean finished;

    /**
     * @param waitingForCapacity holds the Pod's UID while its resize is deferred
     * @param onExit runs once the Pod is fully removed, or the worker was interrupted
     */
    PodWorker(
            String uid,
            PodWorkerContext context,
            Set<String> waitingForCapacity,
            Executor threads,
            Runnable onExit) {
        this.threads = threads;
        this.onExit = onExit;
        this.waitingForCapacity = waitingForCapacity;
        this.statusWriter = new PodStatusWriter(context);
        this.uid = uid;
        this.errors = context.events().syncErrors();
        this.context = context;
        this.firstSeen = context.clock().instant();
    }

    /** Requests a sync because something may have changed. */
    void wake() {
        lock.lock();
        try {
            wake = true;
            if (hasThread) {
                woken.signal();
            } else {
                hasThread = true;
                threads.execute(this::run);
            }
        } catch (RejectedExecutionException stopping) {
            LOG.debug("Not syncing pod {}, because the agent is stopping", uid);
        } finally {
            lock.unlock();
        }
    }

    /** Requests a sync, and writes the new result at once if the worker is busy. May block. */
    void onProbeResult() {
        wake();
        statusWriter.writeProgress();
    }

    /** Requests a sync that retries containers whose ConfigMaps or Secrets were missing. */
    void retryConfigErrors() {
        configChanged.set(true);
        wake();
    }

    /** Returns whether the worker is waiting for a change or for a future time. */
    boolean isIdle() {
        lock.lock();
        try {
            return !wake
                    && waitingUntil != null
                    && context.clock().instant().isBefore(waitingUntil);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the Pod has terminated and its last sync had nothing to do. */
    boolean isFinished() {
        return finished;
    }

    private void run() {
        var nextSync = Instant.MIN;
        try {
            while (!nextSync.equals(DONE) && !Thread.currentThread().isInterrupted()) {
                if (!awaitWake(nextSync)) {
                    return;
                }
                context.syncPermits().acquire();
                try {
                    nextSync = sync();
                } finally {
                    context.syncPermits().release();
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        onExit.run();
    }

    /**
     * Waits until the worker is woken or the given time passes. Returns false at once if only a
     * wake-up is left to wait for, which will start another thread.
     */
    private boolean awaitWake(Instant until) throws InterruptedException {
        lock.lock();
        try {
            waitingUntil = until;
            if (!wake && until.equals(Instant.MAX)) {
                hasThread = false;
                return false;
            }
            while (!wake && context.clock().instant().isBefore(until)) {
                var wait = Duration.between(context.clock().instant(), until);
                woken.await(Math.max(1, wait.toMillis()), TimeUnit.MILLISECONDS);
            }
            waitingUntil = null;
            wake = false;
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Syncs the Pod and returns when the next sync is due. */
    private Instant sync() {
        finished = false;
        planned = Instant.MAX;
        if (context.steps().isNodeStopping() && context.evictionState().eviction(uid) == null) {
            context.prober().stopLivenessAndStartup(uid);
            return context.clock().instant().plus(FIRST_RETRY);
        }
        try {
            var pod = context.pods().pod(uid);
            var nextSync = pod == null ? syncOrphan() : sync(statusWriter.newest(pod));
            retry = FIRST_RETRY;
            errors.succeeded(uid);
            return nextSync;
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            // The worker must survive, or the Pod would never terminate.
            if (Thread.currentThread().isInterrupted()) {
                return DONE; // the agent is stopping, and the next one adopts the Pod
            }
            if (e.getCause() instanceof RuntimeException cause
                    && FailureMessage.isNamespaceTerminating(cause)) {
                return Instant.MAX; // no retry can get a token, and the Pod's deletion wakes us
            }
            LOG.warn(
                    "Failed to sync pod {}, retrying in {}: {}",
                    uid,
                    retry,
                    switch (e) {
                        case Error error -> error.toString();
                        case KubernetesClientException rejected -> FailureMessage.of(rejected);
                        default -> e.getMessage();
                    });
            LOG.debug("pod {}", uid, e);
            errors.failed(uid, () -> lastKnown, e);
            var nextSync = context.clock().instant().plus(retry);
            retry = Backoff.doubled(retry, MAX_RETRY);
            return earlier(nextSync, planned);
        }
    }

    private Instant syncOrphan() {
        context.prober().stop(uid);
        waitingForCapacity.remove(uid);
        if (lastKnown != null) {
            context.steps().killRemoved(lastKnown);
        }
        for (var podAction : PodActionPlanner.planOrphan(context.runtime().of(uid))) {
            context.steps().executeForOrphan(uid, podAction);
        }
        context.runtime().relist();
        if (context.runtime().of(uid).isEmpty()) {
            context.resizes().forget(uid);
            context.admitHandlers().forget(uid);
            return DONE;
        }
        return context.clock().instant();
    }

    private Instant sync(Pod pod) {
        lastKnown = pod;
        if (PodAccessors.isDeleted(pod) || PodAccessors.isTerminal(pod)) {
            return syncAdmitted(pod);
        }
        return switch (context.admitHandlers().admit(pod)) {
            case PodAdmitResult.Admitted() -> syncAdmitted(pod);
            case PodAdmitResult.Deferred() -> context.clock().instant().plus(ADMISSION_RETRY);
            case PodAdmitResult.Rejected rejected -> reject(pod, rejected);
        };
    }

    private Instant syncAdmitted(Pod pod) {
        var view = takeSnapshot(pod);
        if (!(view.lifetime() instanceof PodLifecycleState.Active)) {
            context.prober().stopLivenessAndStartup(uid);
        }
        context.resizes().reportCompletion(view, workerState);
        var plan = PodActionPlanner.plan(view);
        planned = plan.nextSync();
        var input = updateStatus(pod, view, plan);
        recordBackoffEvents(pod, plan);
        recordDeadlineEvent(view);
        if (plan.steps().isEmpty()) {
            boolean ended = PodAccessors.isTerminal(pod) && view.observed().running().isEmpty();
            if (ended) {
                context.steps().release(pod);
            }
            var nextSync = earlier(earlier(plan.nextSync(), refreshVolumes(view)), retryTime(view));
            finished = ended && nextSync.equals(Instant.MAX);
            return nextSync;
        }
        return context.trace().trace(traced(pod), "syncPod", () -> execute(pod, input));
    }

    private TracedPod traced(Pod pod) {
        var metadata = pod.getMetadata();
        var created = ApiTimestamps.parse(metadata.getCreationTimestamp());
        boolean settled =
                created != null
                        && created.isBefore(context.clock().instant().minus(STARTUP_WINDOW));
        return new TracedPod(metadata.getNamespace(), metadata.getName(), uid, settled);
    }

    private Instant execute(Pod pod, PodStatusInput input) {
        var progress = input;
        for (var podAction : input.plan().steps()) {
            if (podAction instanceof PodAction.DeletePodObject) {
                return delete(pod);
            }
            statusWriter.whileExecuting(
                    progress, () -> context.steps().execute(input.view(), podAction, workerState));
            if (podAction instanceof PodAction.CreateSandbox) {
                progress = input.withCreatedSandbox();
                statusWriter.writeProgressLater(threads);
            }
        }
        context.runtime().relist();
        return context.clock().instant();
    }

    private Instant reject(Pod pod, PodAdmitResult.Rejected rejected) {
        var reason = rejected.reason();
        var why = rejected.message();
        context.events().warning(pod, null, reason, why);
        boolean written =
                statusWriter.write(
                        pod,
                        PodStatusGenerator.rejected(pod, reason, why, context.clock().instant()));
        // Sync again at once if the status was written. Otherwise wait, for example for a static
        // Pod that has no mirror Pod yet.
        return context.clock().instant().plus(written ? Duration.ZERO : MAX_RETRY);
    }

    /**
     * Returns when to recheck what no event reports, or {@code Instant.MAX} if there is nothing.
     */
    private Instant retryTime(PodSnapshot view) {
        return "Deferred".equals(view.resizing().pendingReason())
                        || workerState.cgroupFailed()
                        || workerState.hasFailedPulls()
                ? context.clock().instant().plus(RECHECK)
                : Instant.MAX;
    }

    /** Records one event for each backoff of a container. */
    private void recordBackoffEvents(Pod pod, PodPlan plan) {
        var texts = new HashMap<String, String>();
        plan.backedOff()
                .forEach(held ->
                        texts.put(
                                BackOffEventMessage.of(pod, held, workerState), held.container()));
        texts.remove("");
        for (var text : workerState.newlyAnnounced(Set.copyOf(texts.keySet()))) {
            context.events().warning(pod, texts.get(text), "BackOff", text);
        }
    }

    private void recordDeadlineEvent(PodSnapshot view) {
        if (view.lifetime() instanceof PodLifecycleState.DeadlineExceeded && !deadlineReported) {
            deadlineReported = true;
            context.events()
                    .normal(
                            view.pod(),
                            null,
                            "DeadlineExceeded",
                            PodStatusGenerator.DEADLINE_MESSAGE);
        }
    }

    /** Refreshes API-backed volumes while the Pod runs; returns when the next refresh is due. */
    private Instant refreshVolumes(PodSnapshot view) {
        var pod = view.pod();
        if (view.observed().running().isEmpty() || !context.steps().volumesNeedRefresh(pod)) {
            return Instant.MAX;
        }
        var now = context.clock().instant();
        if (workerState.volumesRefreshed().equals(Instant.MIN)) {
            workerState.refreshedVolumes(now, List.of());
        }
        var sources = context.steps().volumeSources(pod, workerState);
        if (workerState.downwardApiInputsDiffer(pod)
                || !sources.equals(workerState.volumeSources())
                || !now.isBefore(nextVolumeRefresh())) {
            context.steps().refreshVolumes(pod);
            workerState.refreshedVolumes(now, sources);
            workerState.wroteDownwardApi(pod);
        }
        return nextVolumeRefresh();
    }

    private Instant nextVolumeRefresh() {
        return context.syncFrequency().isZero()
                ? Instant.MAX
                : workerState.volumesRefreshed().plus(context.syncFrequency());
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** Writes the final status, then deletes the Pod object. */
    private Instant delete(Pod pod) {
        context.runtime().relist();
        var view = takeSnapshot(pod);
        updateStatus(pod, view, PodPlan.EMPTY);
        context.steps().release(pod);
        context.api().delete(pod);
        return Instant.MAX;
    }

    private PodSnapshot takeSnapshot(Pod pod) {

        var observed = context.runtime().of(uid);
        workerState.setMessages(context.messages().of(observed, workerState.messages()));
        probe(pod, observed);
        var sized = context.resizes().allocate(pod, observed, workerState);
        if (configChanged.getAndSet(false) || workerState.downwardApiInputsDiffer(sized)) {
            workerState.forgetConfigErrors();
        }
        workerState.resetBackoffOfChangedContainers(sized);
        context.steps().revisitFailedPulls(pod, workerState);
        if ("Deferred".equals(workerState.resizing().pendingReason())) {
            waitingForCapacity.add(uid);
        } else {
            waitingForCapacity.remove(uid);
        }
        var now = context.clock().instant();
        return new PodSnapshot(
                sized,
                context.runtime().isPersistent()
                        ? LostContainers.addTo(observed, pod, now)
                        : observed,
                workerState.backOffs(),
                workerState.failures(),
                context.prober().health(observed),
                workerState.resizing(),
                context.evictionState().eviction(uid),
                now);
    }

    private void probe(Pod pod, ObservedPod observed) {

        var address =
                PodAccessors.address(pod, observed.latestSandbox(), context.hostIps().getFirst());
        context.prober().syncWorkers(pod, observed, address);
    }

    private PodStatusInput updateStatus(Pod pod, PodSnapshot view, PodPlan plan) {
        var input =
                new PodStatusInput(
                        view,
                        plan,
                        workerState.messages(),
                        context.hostIps(),
                        context.runtime().runtimeName(),
                        firstSeen,
                        false);
        var status = PodStatusGenerator.of(input);
        if (PodStatusGenerator.isTerminal(status) && view.observed().running().isEmpty()) {
            // Release the devices first: once the Pod is reported as terminated, other Pods may get
            // them.
            context.steps().releaseDevices(pod);
        }
        if (PodStatusGenerator.differs(pod.getStatus(), status)) {
            statusWriter.write(pod, status);
            recordStartLatency(pod, status);
        }
        return input;
    }

    /** Records the Pod's start latency once, unless it was running before this agent started. */
    private void recordStartLatency(Pod pod, PodStatus status) {
        var before = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (!hasRun && "Running".equals(status.getPhase())) {
            hasRun = true;
            if (!"Running".equals(before)) {
                context.onPodStarted()
                        .accept(Duration.between(firstSeen, context.clock().instant()));
            }
        }
    }
}
