package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.List;

/** A read or write of keys, or a transaction of such operations. Transactions can be nested. */
public sealed interface KvOperation {

    /** Returns whether the operation can modify the store. */
    boolean writes();

    /** Returns whether the operation can increase the size of the store. */
    default boolean growsStore() {
        return false;
    }

    /** Returns whether the response is known to be small, unlike a read of a whole range. */
    boolean hasSmallResponse();

    /**
     * Reads a key range.
     *
     * @param limit the maximum number of keys, or 0 for all
     * @param revision the revision to read at, or 0 for the current one
     */
    record Range(
            KeyRange range,
            long limit,
            long revision,
            RangeSort sort,
            boolean keysOnly,
            boolean countOnly,
            RevisionBounds bounds)
            implements KvOperation {
        @Override
        public boolean hasSmallResponse() {
            return range.isSingle() || countOnly;
        }

        @Override
        public boolean writes() {
            return false;
        }
    }

    /**
     * Writes a key.
     *
     * @param lease the lease to attach the key to, or 0 for none
     * @param ignoreValue keep the current value; the key must exist
     * @param ignoreLease keep the current lease; the key must exist
     */
    record Put(
            byte[] key,
            byte[] value,
            long lease,
            boolean previous,
            boolean ignoreValue,
            boolean ignoreLease)
            implements KvOperation, StoreCommand {
        @Override
        public boolean hasSmallResponse() {
            return true;
        }

        @Override
        public boolean writes() {
            return true;
        }

        @Override
        public boolean growsStore() {
            return true;
        }
    }

    /** Deletes every key of a range. */
    record Delete(KeyRange range, boolean previous) implements KvOperation, StoreCommand {
        @Override
        public boolean hasSmallResponse() {
            return range.isSingle() || !previous;
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Executes {@code success} if every comparison is true, otherwise {@code failure}. */
    record Txn(
            List<TxnComparison> comparisons, List<KvOperation> success, List<KvOperation> failure)
            implements KvOperation, StoreCommand {
        public Txn {
            comparisons = List.copyOf(comparisons);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }

        @Override
        public boolean hasSmallResponse() {
            return success.stream().allMatch(KvOperation::hasSmallResponse)
                    && failure.stream().allMatch(KvOperation::hasSmallResponse);
        }

        boolean conditionsMatch(OrderStatisticTree<byte[], KeyValue> keys) {
            return comparisons.stream().allMatch(each -> each.matches(keys));
        }

        /** Returns whether either branch has more than one operation. */
        boolean hasSeveralOperations() {
            return success.size() > 1 || failure.size() > 1;
        }

        @Override
        public boolean writes() {
            return success.stream().anyMatch(KvOperation::writes)
                    || failure.stream().anyMatch(KvOperation::writes);
        }

        @Override
        public boolean growsStore() {
            return success.stream().anyMatch(KvOperation::growsStore)
                    || failure.stream().anyMatch(KvOperation::growsStore);
        }
    }

    /** Filters a read by mod and create revision. 0 means unbounded. */
    record RevisionBounds(
            long minModRevision,
            long maxModRevision,
            long minCreateRevision,
            long maxCreateRevision) {

        public static final RevisionBounds NONE = new RevisionBounds(0, 0, 0, 0);

        boolean matches(KeyValue entry) {
            return within(entry.modRevision(), minModRevision, maxModRevision)
                    && within(entry.createRevision(), minCreateRevision, maxCreateRevision);
        }

        private static boolean within(long revision, long min, long max) {
            return revision >= min && (max == 0 || revision <= max);
        }
    }
}
