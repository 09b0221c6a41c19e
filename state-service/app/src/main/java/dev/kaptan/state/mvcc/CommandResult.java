package dev.kaptan.state.mvcc;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What an operation or command answers. */
public sealed interface CommandResult {

    /**
     * @param count keys in the range, whatever the limit
     * @param more whether the limit cut keys off
     */
    record Range(List<KeyValue> entries, long count, boolean more) implements CommandResult {}

    /**
     * {@code previous} is the replaced value; null if there was none or the request did not ask for
     * it.
     */
    record Put(@Nullable KeyValue previous) implements CommandResult {}

    /** {@code previous} is empty if the request did not ask for it. */
    record Delete(long deleted, List<KeyValue> previous) implements CommandResult {}

    record Txn(boolean succeeded, List<CommandResult> results) implements CommandResult {}

    record Compacted() implements CommandResult {}

    record LeaseGranted(long id, long ttlSeconds) implements CommandResult {}

    record LeaseRevoked() implements CommandResult {}

    /** The alarm that was raised or taken back; null if nothing changed. */
    record AlarmSet(Alarms.@Nullable Alarm alarm) implements CommandResult {}

    record AuthChanged() implements CommandResult {}

    record TokenIssued() implements CommandResult {}

    /** Another member has answered it; here it is only heard of. */
    record Announced() implements CommandResult {}
}
