package dev.kaptan.state.mvcc;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The result of an operation or command. */
public sealed interface CommandResult {

    /**
     * The result of a range read.
     *
     * @param count the number of keys in the range, ignoring the limit
     * @param more whether the limit truncated the result
     */
    record Range(List<KeyValue> entries, long count, boolean more) implements CommandResult {}

    /**
     * The result of a put. {@code previous} is the replaced key-value, or null if the key was new
     * or the request did not set {@code prev_kv}.
     */
    record Put(@Nullable KeyValue previous) implements CommandResult {}

    /** The result of a delete. {@code previous} is empty unless the request set {@code prev_kv}. */
    record Delete(long deleted, List<KeyValue> previous) implements CommandResult {}

    record Txn(boolean succeeded, List<CommandResult> results) implements CommandResult {}

    record Compacted() implements CommandResult {}

    record LeaseGranted(long id, long ttlSeconds) implements CommandResult {}

    record LeaseRevoked() implements CommandResult {}

    /** The alarm that was activated or deactivated, or null if nothing changed. */
    record AlarmSet(Alarms.@Nullable Alarm alarm) implements CommandResult {}

    record AuthChanged() implements CommandResult {}

    record TokenIssued() implements CommandResult {}

    /**
     * The placeholder result of a command that another instance executed. Only the PostgreSQL
     * engine uses it.
     */
    record Announced() implements CommandResult {}
}
