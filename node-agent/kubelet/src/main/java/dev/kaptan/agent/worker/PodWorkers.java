package dev.kaptan.agent.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;

/** The Pod workers of the node, each of which works on its own virtual thread. */
public final class PodWorkers implements AutoCloseable {
    private final PodWorkerContext context;
    private final ExecutorService threads;
    private final Map<String, PodWorker> workers = new HashMap<>();
    private final Set<String> waitingForCapacity = ConcurrentHashMap.newKeySet();
    private final ReentrantLock lock = new ReentrantLock();

    public PodWorkers(PodWorkerContext context, ExecutorService threads) {
        this.context = context;
        this.threads = threads;
    }

    /**
     * Wakes the worker of a Pod, starting one if necessary, and those whose resize may now fit.
     * Does nothing after shutdown.
     */
    public void wake(String uid) {
        if (threads.isShutdown()) {
            return; // watches may still deliver events shortly after the workers stop
        }
        context.steps().shortenGracePeriod(uid, context.pods().pod(uid));
        lock.lock();
        try {
            var worker = workers.get(uid);
            if (worker == null && !threads.isShutdown()) {
                start(uid);
            } else if (worker != null) {
                worker.wake();
            }
            waitingForCapacity.stream()
                    .map(workers::get)
                    .filter(Objects::nonNull)
                    .forEach(PodWorker::wake);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Wakes the worker of a Pod in case it has missed an event. Skips finished Pods, because there
     * may be thousands of them.
     *
     * @return whether the worker was woken
     */
    public boolean resync(String uid) {
        if (worker(uid).filter(PodWorker::isFinished).isPresent()) {
            return false;
        }
        wake(uid);
        return true;
    }

    /** Retries a Pod's containers that wait for a ConfigMap or Secret, ignoring their backoff. */
    public void retryConfigErrors(String uid) {
        worker(uid).ifPresent(PodWorker::retryConfigErrors);
    }

    void onProbeResult(String uid) {
        worker(uid).ifPresent(PodWorker::onProbeResult);
    }

    /** Returns whether every worker is waiting for a change or for a future time. */
    public boolean isIdle() {
        lock.lock();
        try {
            return workers.values().stream().allMatch(PodWorker::isIdle);
        } finally {
            lock.unlock();
        }
    }

    private Optional<PodWorker> worker(String uid) {
        lock.lock();
        try {
            return Optional.ofNullable(workers.get(uid));
        } finally {
            lock.unlock();
        }
    }

    private void start(String uid) {
        var worker =
                new PodWorker(uid, context, waitingForCapacity, threads, () -> onWorkerExit(uid));
        workers.put(uid, worker);
        worker.wake();
    }

    private void onWorkerExit(String uid) {
        lock.lock();
        try {
            workers.remove(uid);
        } finally {
            lock.unlock();
        }
        if (context.pods().pod(uid) != null) {
            wake(uid); // the Pod reappeared since the last sync
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            threads.shutdownNow();
        } finally {
            lock.unlock();
        }
    }
}
