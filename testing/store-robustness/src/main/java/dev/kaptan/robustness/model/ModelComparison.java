package dev.kaptan.robustness.model;

/**
 * One condition of a transaction. It is true for a range if it is true for every key in it. An
 * empty range is compared as one absent key (etcd's {@code applyCompare}).
 */
public record ModelComparison(KeySpan span, Relation relation, Operand operand) {

    public static ModelComparison modRevision(String key, long revision) {
        return new ModelComparison(
                KeySpan.one(key), Relation.EQUAL, new Operand.ModRevision(revision));
    }

    boolean matches(ModelState state) {
        var items = state.in(span);
        return items.isEmpty()
                ? matches(ModelKeyValue.absent(span.key()))
                : items.stream().allMatch(this::matches);
    }

    private boolean matches(ModelKeyValue keyValue) {
        return switch (operand) {
            // A value comparison fails for an absent key.
            case Operand.Value(var value) ->
                    !keyValue.isAbsent() && relation.matches(keyValue.value().compareTo(value));
            case Operand.Version(long version) -> matches(keyValue.version(), version);
            case Operand.CreateRevision(long revision) ->
                    matches(keyValue.createRevision(), revision);
            case Operand.ModRevision(long revision) -> matches(keyValue.modRevision(), revision);
            case Operand.Lease(long lease) -> matches(keyValue.lease(), lease);
        };
    }

    private boolean matches(long actual, long expected) {
        return relation.matches(Long.compare(actual, expected));
    }

    /** The comparison operator. */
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

    /** The compared field and its operand. */
    public sealed interface Operand {
        record Value(String value) implements Operand {}

        record Version(long version) implements Operand {}

        record CreateRevision(long revision) implements Operand {}

        record ModRevision(long revision) implements Operand {}

        record Lease(long lease) implements Operand {}
    }
}
