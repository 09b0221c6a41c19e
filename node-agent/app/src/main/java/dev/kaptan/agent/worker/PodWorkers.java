package dev.kaptan.agent.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;

/** The workers of all Pods of the node: one virtual thread for each. */
public final class PodWorkers implements AutoCloseable {
    private final PodWorkerContext tools;
    private final ExecutorService threads;
    private final Map<String, PodWorker> workers = new HashMap<>();
    private final ReentrantLock lock = new ReentrantLock();

    public PodWorkers(PodWorkerContext tools, ExecutorService threads) {
        this.tools = tools;
        this.threads = threads;
    }

    /**
     * Wakes the worker of a Pod, and starts one if there is none. After the end it does nothing.
     */
    public void wake(String uid) {
        if (threads.isShutdown()) {
            return; // watches deliver for a moment longer than workers work
        }
        tools.steps().hasten(uid, tools.pods().pod(uid));
        lock.lock();
        try {
            var worker = workers.get(uid);
            if (worker == null && !threads.isShutdown()) {
                start(uid);
            } else if (worker != null) {
                worker.wake();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Wakes the worker of a Pod in case that it has missed something. A Pod that has ended and
     * needs nothing any more is left alone: there may be thousands, and news of it wake it.
     *
     * @return whether it was woken
     */
    public boolean remind(String uid) {
        if (isOver(uid)) {
            return false;
        }
        wake(uid);
        return true;
    }

    private boolean isOver(String uid) {
        lock.lock();
        try {
            var worker = workers.get(uid);
            return worker != null && worker.isOver();
        } finally {
            lock.unlock();
        }
    }

    private void start(String uid) {
        var worker = new PodWorker(uid, tools);
        workers.put(uid, worker);
        threads.execute(() -> {
            worker.run();
            ended(uid);
        });
    }

    private void ended(String uid) {
        lock.lock();
        try {
            workers.remove(uid);
        } finally {
            lock.unlock();
        }
        if (tools.pods().pod(uid) != null) {
            wake(uid); // it came back between the last look and now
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
