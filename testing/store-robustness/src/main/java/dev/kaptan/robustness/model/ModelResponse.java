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
     * A range response.
     *
     * @param count the number of keys in the range, whether returned or not
     * @param more whether the limit truncated the result
     */
    record Range(List<ModelKeyValue> items, long count, boolean more) implements ModelResponse {
        public Range {
            items = List.copyOf(items);
        }
    }

    record Txn(boolean succeeded, List<ModelResponse> responses) implements ModelResponse {
        public Txn {
            responses = List.copyOf(responses);
        }
    }

    record LeaseGranted(long id, long ttlSeconds) implements ModelResponse {}

    record LeaseRevoked() implements ModelResponse {}

    /** A keep-alive response with the renewed TTL, or 0 if the lease does not exist. */
    record LeaseKeptAlive(long ttlSeconds) implements ModelResponse {}

    record Compacted() implements ModelResponse {}

    /** Returns whether the response shows that a key changed. */
    default boolean changedKeys() {
        return switch (this) {
            case Put put -> true;
            case Deleted(long count, var previous) -> count > 0;
            case Txn(var succeeded, var responses) ->
                    responses.stream().anyMatch(ModelResponse::changedKeys);
            case Range range -> false;
            case LeaseGranted granted -> false;
            case LeaseRevoked revoked -> false;
            case LeaseKeptAlive kept -> false;
            case Compacted compacted -> false;
        };
    }
}
