package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.List;

/** One store revision: the events of the write that created it, and the resulting keys. */
record Revision(long number, OrderStatisticTree<byte[], KeyValue> keys, List<KeyEvent> events) {

    /** Returns this revision without the previous values in its events. */
    Revision withoutPrevious() {
        return new Revision(number, keys, events.stream().map(KeyEvent::withoutPrevious).toList());
    }

    /** Returns the revision that follows from this one by the given events. */
    Revision next(List<KeyEvent> changes) {
        var changed = keys;
        for (var event : changes) {
            var entry = event.entry();
            changed =
                    event instanceof KeyEvent.Put
                            ? changed.put(entry.key(), entry)
                            : changed.remove(entry.key());
        }
        return new Revision(number + 1, changed, changes);
    }
}
