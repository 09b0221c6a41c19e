package dev.kaptan.robustness.model;

import java.util.List;

/** A request to the store. */
public sealed interface ModelRequest {

    /** A request that transactions may contain. */
    sealed interface Operation extends ModelRequest {}

    record Put(String key, String value, long lease, boolean previous) implements Operation {}

    record Delete(KeySpan span, boolean previous) implements Operation {}

    /**
     * A range read.
     *
     * @param revision the revision to read at, or 0 for the latest
     * @param limit the maximum number of keys, or 0 for all
     * @param serializable whether one member responds from its own, possibly stale, state
     */
    record Get(
            KeySpan span,
            long revision,
            long limit,
            boolean serializable,
            ReadProjection readProjection)
            implements Operation {

        public static Get newest(KeySpan span) {
            return new Get(span, 0, 0, false, ReadProjection.WHOLE);
        }

        public static Get at(KeySpan span, long revision) {
            return new Get(span, revision, 0, false, ReadProjection.WHOLE);
        }

        public static Get serializable(KeySpan span) {
            return new Get(span, 0, 0, true, ReadProjection.WHOLE);
        }
    }

    record Txn(List<ModelComparison> compare, List<Operation> success, List<Operation> failure)
            implements Operation {
        public Txn {
            compare = List.copyOf(compare);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }
    }

    record LeaseGrant(long id, long ttlSeconds) implements ModelRequest {}

    record LeaseRevoke(long id) implements ModelRequest {}

    record LeaseKeepAlive(long id) implements ModelRequest {}

    record Compact(long revision) implements ModelRequest {}

    /** How much of each key a read returns. */
    enum ReadProjection {
        WHOLE,
        KEYS,
        COUNT
    }
}
