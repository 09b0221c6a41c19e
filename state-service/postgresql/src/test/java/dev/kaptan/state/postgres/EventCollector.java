package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.watch.WatchSubscriber;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads every event of an instance as a gRPC watch stream does: on each signal, up to the pending
 * revision.
 */
final class EventCollector implements AutoCloseable {

    private final TestStoreInstance instance;
    private final WatchSubscriber subscriber;
    private final List<String> seen = new ArrayList<>();

    EventCollector(TestStoreInstance instance) {
        this.instance = instance;
        this.subscriber = instance.hub().subscribe(this::read);
        subscriber.watch(new KeyRange(new byte[0], null), 0);
    }

    private synchronized void read() {
        var due = subscriber.take();
        for (var reading : due.reads()) {
            for (long revision = reading.from(); revision <= due.upTo(); revision++) {
                long number = revision;
                instance.store()
                        .local()
                        .events(
                                revision,
                                event ->
                                        seen.add(
                                                number
                                                        + " "
                                                        + TestStoreInstance.text(
                                                                event.entry().key())
                                                        + "="
                                                        + TestStoreInstance.text(
                                                                event.entry().value())));
            }
        }
    }

    /** Returns every event as "revision key=value", in arrival order. */
    synchronized List<String> seen() {
        read();
        return List.copyOf(seen);
    }

    @Override
    public void close() {
        subscriber.close();
    }
}
