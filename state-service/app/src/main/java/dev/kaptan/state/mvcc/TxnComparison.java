package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.Arrays;

/**
 * A transaction condition that every key in a range must meet. For a missing key, the version,
 * revisions and lease count as 0.
 */
public record TxnComparison(KeyRange range, Relation relation, Operand operand) {

    /** The comparison operator between the key's field and the operand. */
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        boolean matches(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case GREATER -> order > 0;
                case LESS -> order < 0;
                case NOT_EQUAL -> order != 0;
            };
        }
    }

    /** The field to compare and the value to compare it with. */
    public sealed interface Operand {
        record Version(long version) implements Operand {}

        record CreateRevision(long revision) implements Operand {}

        record ModRevision(long revision) implements Operand {}

        record Lease(long id) implements Operand {}

        record Value(byte[] value) implements Operand {}
    }

    boolean matches(OrderStatisticTree<byte[], KeyValue> keys) {
        if (range.count(keys) == 0) {
            // As in etcd, a value comparison always fails for a missing key.
            return !(operand instanceof Operand.Value) && matches(KeyValue.absent(range.start()));
        }
        boolean[] all = {true};
        range.visit(keys, entry -> all[0] = matches(entry));
        return all[0];
    }

    private boolean matches(KeyValue entry) {
        int order =
                switch (operand) {
                    case Operand.Version(long version) -> Long.compare(entry.version(), version);
                    case Operand.CreateRevision(long revision) ->
                            Long.compare(entry.createRevision(), revision);
                    case Operand.ModRevision(long revision) ->
                            Long.compare(entry.modRevision(), revision);
                    case Operand.Lease(long id) -> Long.compare(entry.lease(), id);
                    case Operand.Value(byte[] value) ->
                            Arrays.compareUnsigned(entry.value(), value);
                };
        return relation.matches(order);
    }
}
