package dev.kaptan.api.engine.storage;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Delivers events to a listener in order, on its own thread. */
final class InMemoryWatch implements AutoCloseable {

    private final String prefix;
    private final KeyValueStore.Listener listener;
    private final LinkedBlockingQueue<Runnable> deliveries = new LinkedBlockingQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();
    private final Thread thread;

    InMemoryWatch(String prefix, KeyValueStore.Listener listener) {
        this.prefix = prefix;
        this.listener = listener;
        this.thread = BlockingIoThreads.builder().name("watch " + prefix).start(this::deliver);
    }

    private void deliver() {
        try {
            while (true) {
                deliveries.take().run();
                unfinished.decrementAndGet();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void enqueue(Runnable delivery) {
        unfinished.incrementAndGet();
        deliveries.add(delivery);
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
        thread.interrupt();
    }
}
