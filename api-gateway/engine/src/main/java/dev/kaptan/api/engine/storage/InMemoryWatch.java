package dev.kaptan.api.engine.storage;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/** Delivers events to a listener in order, on a thread that ends when idle. */
final class InMemoryWatch implements AutoCloseable {

    private final String prefix;
    private final KeyValueStore.Listener listener;
    private final ExecutorService deliveries;
    private final AtomicInteger unfinished = new AtomicInteger();

    InMemoryWatch(String prefix, KeyValueStore.Listener listener) {
        this.prefix = prefix;
        this.listener = listener;
        this.deliveries = BlockingIoThreads.onDemand("watch " + prefix, 1);
    }

    private void enqueue(Runnable delivery) {
        unfinished.incrementAndGet();
        deliveries.execute(() -> {
            try {
                delivery.run();
            } catch (RuntimeException | Error lost) {
                close(); // a later event would hide the gap
                throw lost;
            }
            unfinished.decrementAndGet();
        });
    }

    boolean isIdle() {
        return unfinished.get() == 0;
    }

    void offer(long revision, KeyValueStore.Event event) {
        if (keyOf(event).startsWith(prefix)) {
            enqueue(() -> listener.events(revision, List.of(event)));
        }
    }

    private static String keyOf(KeyValueStore.Event event) {
        return switch (event) {
            case KeyValueStore.Event.Put(KeyValueStore.Entry entry, var previous) -> entry.key();
            case KeyValueStore.Event.Delete(String key, long revision, var previous) -> key;
        };
    }

    void progress(long revision) {
        enqueue(() -> listener.progress(revision));
    }

    void fail(StoreException cause) {
        enqueue(() -> {
            listener.failed(cause);
            close();
        });
    }

    @Override
    public void close() {
        deliveries.shutdownNow();
    }
}
