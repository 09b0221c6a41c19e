package dev.kaptan.robustness.model;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A response without its header. */
public sealed interface ModelResponse {

    record Put(@Nullable ModelKeyValue previous) implements ModelResponse {}

    record Deleted(long count, List<ModelKeyValue> previous) implements ModelResponse {
        public Deleted {
            previous = List.copyOf(previous);
        }
    }

    /**
     * @param count keys in the span, returned or not
     * @param more whether the limit left some out
     */
    record Range(List<ModelKeyValue> items, long count, boolean more) implements ModelResponse {
        public Range {
            items = List.copyOf(items);
        }
    }

    record Txn(boolean succeeded, List<ModelResponse> answers) implements ModelResponse {
        public Txn {
            answers = List.copyOf(answers);
        }
    }

    record LeaseGranted(long id, long ttlSeconds) implements ModelResponse {}

    record LeaseRevoked() implements ModelResponse {}

    /** The renewed time to live; 0 when the lease does not exist. */
    record LeaseKeptAlive(long ttlSeconds) implements ModelResponse {}

    record Compacted() implements ModelResponse {}

    /** Whether the answer shows that a key changed. */
    default boolean changedKeys() {
        return switch (this) {
            case Put put -> true;
            case Deleted(long count, var previous) -> count > 0;
            case Txn(var succeeded, var answers) -> answers.stream().anyMatch(ModelResponse::changedKeys);
            case Range got -> false;
            case LeaseGranted granted -> false;
            case LeaseRevoked revoked -> false;
            case LeaseKeptAlive kept -> false;
            case Compacted compacted -> false;
        };
    }
}
