package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.RuntimeEventSubscription;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Notifies listeners on the thread that made a change, and wakes threads that wait for one. */
final class InMemoryChangeNotifier {

    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    RuntimeEventSubscription subscribe(Consumer<String> listener) {
        listeners.add(listener);
        listener.accept("");
        return () -> listeners.remove(listener);
    }

    void publish(String id) {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        listeners.forEach(listener -> listener.accept(id));
    }

    void await(BooleanSupplier condition) throws InterruptedException {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }
}
