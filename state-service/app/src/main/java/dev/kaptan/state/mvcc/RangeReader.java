package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a key range at one revision. A read in key order takes time proportional to the number of
 * keys returned.
 */
final class RangeReader {

    private RangeReader() {}

    static CommandResult.Range read(
            OrderStatisticTree<byte[], KeyValue> keys, KvOperation.Range range) {
        long count = range.range().count(keys);
        if (range.countOnly()) {
            return new CommandResult.Range(List.of(), count, false);
        }
        boolean whole =
                !range.sort().limitsInStoredOrder()
                        || !range.bounds().equals(KvOperation.RevisionBounds.NONE);
        long limit = range.limit() <= 0 ? Long.MAX_VALUE : range.limit();
        // Read one more than the limit to find out whether more keys follow.
        long atMost = whole || limit == Long.MAX_VALUE ? Long.MAX_VALUE : limit + 1;
        var found = collect(keys, range, atMost);
        if (!range.sort().isStoredOrder()) {
            found.sort(range.sort().comparator());
        }
        boolean more = found.size() > limit;
        var page = more ? found.subList(0, (int) limit) : found;
        if (range.keysOnly()) {
            page.replaceAll(KeyValue::withoutValue);
        }
        return new CommandResult.Range(page, count, more);
    }

    private static List<KeyValue> collect(
            OrderStatisticTree<byte[], KeyValue> keys, KvOperation.Range range, long atMost) {
        var found = new ArrayList<KeyValue>();
        range.range()
                .visit(
                        keys,
                        entry -> {
                            if (range.bounds().matches(entry)) {
                                found.add(entry);
                            }
                            return found.size() < atMost;
                        });
        return found;
    }
}
