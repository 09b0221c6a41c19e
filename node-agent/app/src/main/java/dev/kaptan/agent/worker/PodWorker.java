package dev.kaptan.agent.worker;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.plan.PodPlan;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.status.PodStatusInput;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.trace.TracedPod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Looks after one Pod from the first sight of it until nothing of it is left. */
final class PodWorker implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);

    /** Nothing is left of the Pod. */
    private static final Instant DONE = Instant.MIN.plusSeconds(1);

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofMinutes(1);

    /** Tokens and the downward API are looked at this often. */
    private static final Duration VOLUME_REFRESH = Duration.ofMinutes(1);

    /**
     * How often the versions of ConfigMaps and Secrets are compared. Only a change costs a look at
     * the whole Pod.
     */
    private static final Duration VOLUME_LOOK = Duration.ofSeconds(5);

    /** How often the node looks for room for a Pod that asks for more than there is. */
    private static final Duration RESIZE_RETRY = Duration.ofSeconds(10);

    /** How often a Pod asks again that waits for others to leave. */
    private static final Duration ADMISSION_RETRY = Duration.ofSeconds(1);

    /** What happens to a Pod this late has nothing to do with its start. */
    private static final Duration SETTLED = Duration.ofHours(1);

    private final String uid;
    private final PodWorkerContext tools;
    private final PodWorkerState memory = new PodWorkerState();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();
    private final Instant firstSeen;
    private boolean hasRun;
    private boolean wake = true;
    private Duration retry = FIRST_RETRY;
    private volatile boolean over;

    /** The Pod as it was last seen, if it runs and its volumes follow the API. */
    private @Nullable Pod followed;

    PodWorker(String uid, PodWorkerContext tools) {
        this.uid = uid;
        this.tools = tools;
        this.firstSeen = tools.clock().instant();
    }

    /** Something may have changed. */
    void wake() {
        lock.lock();
        try {
            wake = true;
            woken.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Whether the Pod has ended, and nothing was left to do when it was last looked at. */
    boolean isOver() {
        return over;
    }

    @Override
    public void run() {
        var again = Instant.MIN;
        try {
            while (!again.equals(DONE) && !Thread.currentThread().isInterrupted()) {
                awaitWork(again);
                again = lookAfter();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitWork(Instant again) throws InterruptedException {
        while (!awaitWake(earlier(again, nextVolumeLook()))
                && tools.clock().instant().isBefore(again)
                && !volumesChanged()) {
            // nothing to do yet
        }
    }

    /** Returns whether it was woken before that time. */
    private boolean awaitWake(Instant until) throws InterruptedException {
        lock.lock();
        try {
            while (!wake && tools.clock().instant().isBefore(until)) {
                if (until.equals(Instant.MAX)) {
                    woken.await();
                } else {
                    var wait = Duration.between(tools.clock().instant(), until);
                    woken.await(Math.max(1, wait.toMillis()), TimeUnit.MILLISECONDS);
                }
            }
            boolean wasWoken = wake;
            wake = false;
            return wasWoken;
        } finally {
            lock.unlock();
        }
    }

    private Instant nextVolumeLook() {
        return followed == null ? Instant.MAX : tools.clock().instant().plus(VOLUME_LOOK);
    }

    private boolean volumesChanged() {
        try {
            return followed != null
                    && !tools.steps()
                            .volumeSources(followed, memory)
                            .equals(memory.volumeSources());
        } catch (RuntimeException e) {
            return true; // the look at the whole Pod meets it again, and tells
        }
    }

    /** Returns when to look again if nothing wakes it. */
    private Instant lookAfter() {
        over = false;
        followed = null;
        try {
            var pod = tools.pods().pod(uid);
            var again = pod == null ? lookAfterOrphan() : lookAfter(memory.newest(pod));
            retry = FIRST_RETRY;
            return again;
        } catch (RuntimeException | StackOverflowError e) { // a Pod without a worker never ends
            if (Thread.currentThread().isInterrupted()) {
                return DONE; // the agent stops, and the next one adopts the Pod
            }
            LOG.warn("pod {} is tried again in {}: {}", uid, retry, e.getMessage());
            LOG.debug("pod {}", uid, e);
            var again = tools.clock().instant().plus(retry);
            var doubled = retry.multipliedBy(2);
            retry = doubled.compareTo(LAST_RETRY) < 0 ? doubled : LAST_RETRY;
            return again;
        }
    }

    private Instant lookAfterOrphan() {
        tools.prober().stop(uid);
        for (var step : PodActionPlanner.planOrphan(tools.runtime().of(uid))) {
            tools.steps().carryOutOrphan(uid, step);
        }
        tools.runtime().relist();
        if (tools.runtime().of(uid).isEmpty()) {
            tools.resizes().forget(uid);
            tools.entrance().forget(uid);
            return DONE;
        }
        return tools.clock().instant();
    }

    private Instant lookAfter(Pod pod) {
        if (PodAccessors.deleted(pod) || PodAccessors.terminal(pod)) {
            return runOn(pod);
        }
        return switch (tools.entrance().ask(pod)) {
            case PodAdmitResult.Admitted() -> runOn(pod);
            case PodAdmitResult.Deferred() -> tools.clock().instant().plus(ADMISSION_RETRY);
            case PodAdmitResult.Rejected refused -> refuse(pod, refused);
        };
    }

    private Instant runOn(Pod pod) {
        var view = view(pod);
        tools.resizes().conclude(view, memory);
        var plan = PodActionPlanner.plan(view);
        report(pod, view, plan);
        announceHeld(pod, plan);
        if (plan.steps().isEmpty()) {
            boolean ended = PodAccessors.terminal(pod) && view.observed().running().isEmpty();
            if (ended) {
                tools.steps().release(pod);
            }
            var again =
                    earlier(
                            earlier(plan.again(), refreshVolumes(pod, view)),
                            refusedResizeAgain(view));
            over = ended && again.equals(Instant.MAX);
            return again;
        }
        return tools.trace().of(traced(pod), "syncPod", () -> carryOut(pod, view, plan));
    }

    private TracedPod traced(Pod pod) {
        var metadata = pod.getMetadata();
        var created = ApiTimestamps.parse(metadata.getCreationTimestamp());
        boolean settled =
                created != null && created.isBefore(tools.clock().instant().minus(SETTLED));
        return new TracedPod(metadata.getNamespace(), metadata.getName(), uid, settled);
    }

    private Instant carryOut(Pod pod, PodSnapshot view, PodPlan plan) {
        for (var step : plan.steps()) {
            if (step instanceof PodAction.DeletePodObject) {
                return delete(pod);
            }
            tools.steps().carryOut(view.pod(), step, memory);
        }
        tools.runtime().relist();
        return tools.clock().instant();
    }

    private Instant refuse(Pod pod, PodAdmitResult.Rejected refused) {
        var reason = refused.reason();
        var why = refused.message();
        tools.events().warning(pod, null, reason, why);
        memory.wrote(tools.api().updateStatus(pod, PodStatusGenerator.refused(pod, reason, why)));
        // The status of a static Pod without a mirror is not written yet.
        return tools.clock().instant().plus(memory.hasWritten() ? Duration.ZERO : LAST_RETRY);
    }

    /** Room may come from Pods that end, or that need less themselves. */
    private Instant refusedResizeAgain(PodSnapshot view) {
        return "Deferred".equals(view.resizing().refusal())
                ? tools.clock().instant().plus(RESIZE_RETRY)
                : Instant.MAX;
    }

    /** A waiting container is announced once for each wait. */
    private void announceHeld(Pod pod, PodPlan plan) {
        var texts = new HashMap<String, String>();
        plan.held().forEach(held -> texts.put(BackOffEventMessage.of(pod, held, memory), held.container()));
        texts.remove("");
        for (var text : memory.newlyAnnounced(Set.copyOf(texts.keySet()))) {
            tools.events().warning(pod, texts.get(text), "BackOff", text);
        }
    }

    /** Volumes from the API follow it while the Pod runs; returns when they are due again. */
    private Instant refreshVolumes(Pod pod, PodSnapshot view) {
        if (view.observed().running().isEmpty() || !tools.steps().volumesFollowApi(pod)) {
            return Instant.MAX;
        }
        var now = tools.clock().instant();
        if (memory.volumesRefreshed().equals(Instant.MIN)) {
            memory.refreshedVolumes(now, List.of());
        } else {
            refreshOldVolumes(pod, now);
        }
        followed = pod;
        return memory.volumesRefreshed().plus(VOLUME_REFRESH);
    }

    private void refreshOldVolumes(Pod pod, Instant now) {
        var sources = tools.steps().volumeSources(pod, memory);
        boolean due = !now.isBefore(memory.volumesRefreshed().plus(VOLUME_REFRESH));
        if (due || !sources.equals(memory.volumeSources())) {
            tools.steps().refreshVolumes(pod);
            memory.refreshedVolumes(now, sources);
        }
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** The last status says how everything ended; then the object goes. */
    private Instant delete(Pod pod) {
        tools.runtime().relist();
        var view = view(pod);
        report(pod, view, PodPlan.NOTHING);
        tools.steps().release(pod);
        tools.api().delete(pod);
        return Instant.MAX;
    }

    private PodSnapshot view(Pod pod) {
        var observed = tools.runtime().of(uid);
        memory.remember(tools.messages().of(observed, memory.messages()));
        probe(pod, observed);
        var sized = tools.resizes().settle(pod, observed, memory);
        return new PodSnapshot(
                sized,
                observed,
                memory.backOffs(),
                memory.failures(),
                tools.prober().health(observed),
                memory.resizing(),
                tools.room().eviction(uid),
                tools.clock().instant());
    }

    private void probe(Pod pod, ObservedPod observed) {
        if (PodAccessors.deleted(pod)) {
            tools.prober().stop(uid);
            return;
        }
        var sandbox = observed.latestSandbox();
        var ip = sandbox == null ? null : sandbox.ip();
        tools.prober().follow(pod, observed, ip == null ? tools.hostIp() : ip);
    }

    private void report(Pod pod, PodSnapshot view, PodPlan plan) {
        var status =
                PodStatusGenerator.of(
                        new PodStatusInput(view, plan.held(), memory.messages(), tools.hostIp()));
        if (PodStatusGenerator.isTerminal(status) && view.observed().running().isEmpty()) {
            tools.steps().releaseDevices(pod); // others may get them once the Pod has ended
        }
        if (PodStatusGenerator.differs(pod.getStatus(), status)) {
            memory.wrote(tools.api().updateStatus(pod, status));
            noteStart(pod, status);
        }
    }

    /** What ran before this agent started says nothing of its start. */
    private void noteStart(Pod pod, PodStatus status) {
        var before = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (!hasRun && "Running".equals(status.getPhase())) {
            hasRun = true;
            if (!"Running".equals(before)) {
                tools.starts().accept(Duration.between(firstSeen, tools.clock().instant()));
            }
        }
    }
}
