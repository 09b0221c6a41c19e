package dev.kaptan.state.mvcc;

import java.util.List;

/** What one write changed, and all keys after it. */
record Revision(long number, OrderStatisticTree<KeyValue> keys, List<KeyEvent> events) {

    /** The same once nothing is known of the time before it. */
    Revision withoutPast() {
        return new Revision(number, keys, events.stream().map(KeyEvent::withoutPast).toList());
    }

    /**
     * Heap bytes that only this revision keeps alive, roughly: copied tree paths and old values.
     */
    long weight() {
        long weight = 64;
        for (var event : events) {
            var previous = event.previous();
            weight += 700 + (previous == null ? 0 : previous.weight());
        }
        return weight;
    }
}
