package dev.kaptan.agent.worker;

import static java.util.stream.Collectors.groupingBy;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.Sandbox;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Caches the runtime state of all Pods as of the last relist. */
public final class RuntimePodCache {
    private final ContainerRuntime runtime;
    private final Predicate<String> owned;
    private final Consumer<Duration> onRelist;
    private final ReentrantLock relistLock = new ReentrantLock();
    private final CountDownLatch firstRelist = new CountDownLatch(1);
    private final AtomicLong requests = new AtomicLong();
    private volatile Map<String, ObservedPod> pods = Map.of();
    private volatile Consumer<String> changed = uid -> {};
    private volatile String runtimeName = "unknown";
    private volatile boolean persistent;
    private long served;

    /**
     * Creates the cache.
     *
     * @param owned tests whether the Pod with a given UID belongs to this agent
     * @param onRelist receives the duration of each relist, including failed ones
     */
    public RuntimePodCache(
            ContainerRuntime runtime, Predicate<String> owned, Consumer<Duration> onRelist) {
        this.onRelist = onRelist;
        this.runtime = runtime;
        this.owned = owned;
    }

    public ObservedPod of(String uid) {
        return pods.getOrDefault(uid, ObservedPod.EMPTY);
    }

    /**
     * Returns the runtime's name, such as {@code containerd}. It is known before any container is.
     */
    public String runtimeName() {
        return runtimeName;
    }

    /** Returns whether the runtime has {@link RuntimeFeature#PERSISTENT_CONTAINERS}. */
    boolean isPersistent() {
        return persistent;
    }

    public Map<String, ObservedPod> all() {
        return pods;
    }

    /** Sets the listener that receives the UID of each Pod whose runtime state has changed. */
    public void onChange(Consumer<String> changed) {
        this.changed = changed;
    }

    /** Calls the listener for a Pod whose runtime state is unchanged but that needs a sync. */
    public void requestSync(String uid) {
        changed.accept(uid);
    }

    /**
     * Lists all sandboxes and containers again. Concurrent callers share one relist, which always
     * starts after their calls, so the result includes their earlier changes.
     */
    public void relist() {
        long requestNumber = requests.incrementAndGet();
        relistLock.lock();
        try {
            if (served < requestNumber) {
                long upTo = requests.get();
                if (served == 0) {
                    var info = runtime.info();
                    runtimeName = info.name();
                    persistent = info.features().contains(RuntimeFeature.PERSISTENT_CONTAINERS);
                }
                var before = pods;
                pods = timedList();
                served = upTo;
                firstRelist.countDown();
                notifyChanges(before, pods);
            }
        } finally {
            relistLock.unlock();
        }
    }

    /** Waits for the first relist; returns false on timeout. */
    public boolean awaitFirstRelist(Duration atMost) throws InterruptedException {
        return firstRelist.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void notifyChanges(Map<String, ObservedPod> before, Map<String, ObservedPod> now) {
        now.forEach((uid, pod) -> {
            if (!pod.equals(before.get(uid))) {
                changed.accept(uid);
            }
        });
        before.keySet().stream().filter(uid -> !now.containsKey(uid)).forEach(changed);
    }

    private Map<String, ObservedPod> timedList() {
        long start = System.nanoTime();
        try {
            return list();
        } finally {
            onRelist.accept(Duration.ofNanos(System.nanoTime() - start));
        }
    }

    private Map<String, ObservedPod> list() {
        var sandboxes =
                runtime.sandboxes().stream().collect(groupingBy(sandbox -> sandbox.pod().uid()));
        var containers =
                runtime.containers().stream()
                        .collect(groupingBy(container -> container.pod().uid()));
        var uids = new HashSet<>(sandboxes.keySet());
        uids.addAll(containers.keySet());
        uids.removeIf(owned.negate());
        var found = new HashMap<String, ObservedPod>();
        for (var uid : uids) {
            List<Sandbox> ofPod = sandboxes.getOrDefault(uid, List.of());
            List<Container> inPod = containers.getOrDefault(uid, List.of());
            found.put(uid, new ObservedPod(ofPod, inPod));
        }
        return Map.copyOf(found);
    }
}
