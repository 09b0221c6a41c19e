package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.KeyValueStore.Event;
import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records the events of a watch as text. */
final class RecordingListener implements Listener {

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @Override
    public void events(long revision, List<Event> events) {
        for (var event : events) {
            switch (event) {
                case Event.Put put -> seen.add("put " + put.entry().key() + " " + text(put));
                case Event.Delete delete ->
                        seen.add("delete " + delete.key() + " was " + text(delete.previous()));
            }
        }
    }

    private static String text(Event.Put put) {
        var previous = put.previous();
        return text(put.entry()) + (previous == null ? "" : " was " + text(previous));
    }

    private static String text(dev.kaptan.api.engine.storage.KeyValueStore.Entry entry) {
        return new String(entry.value(), java.nio.charset.StandardCharsets.UTF_8);
    }

    @Override
    public void progress(long revision) {
        seen.add("progress " + revision);
    }

    @Override
    public void failed(StoreException cause) {
        seen.add("failed " + cause.reason());
    }

    boolean isEmpty() {
        return seen.isEmpty();
    }

    /** Returns the next recorded entry, waiting up to a minute. */
    String next() throws InterruptedException {
        var next = seen.poll(1, TimeUnit.MINUTES);
        return next == null ? "nothing" : next;
    }
}
