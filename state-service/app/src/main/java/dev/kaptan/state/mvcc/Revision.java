package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.List;

/** One store revision: the events of the write that created it, and the resulting keys. */
record Revision(long number, OrderStatisticTree<byte[], KeyValue> keys, List<KeyEvent> events) {

    /** Returns this revision without the previous values in its events. */
    Revision withoutPrevious() {
        return new Revision(number, keys, events.stream().map(KeyEvent::withoutPrevious).toList());
    }

    /**
     * Returns the approximate heap bytes retained only by this revision: copied tree paths and old
     * values.
     */
    long heapBytes() {
        long weight = 64;
        for (var event : events) {
            var previous = event.previous();
            weight += 700 + (previous == null ? 0 : previous.heapBytes());
        }
        return weight;
    }
}
