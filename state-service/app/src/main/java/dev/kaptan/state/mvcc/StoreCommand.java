package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthChange;
import dev.kaptan.state.auth.Caller;

/** A replicated state change that every member applies in the same order. */
public sealed interface StoreCommand
        permits KvOperation.Put,
                KvOperation.Delete,
                KvOperation.Txn,
                StoreCommand.Compact,
                StoreCommand.LeaseGrant,
                StoreCommand.LeaseRevoke,
                StoreCommand.SetAlarm,
                StoreCommand.ChangeAuth,
                StoreCommand.IssueToken,
                StoreCommand.WithCaller {

    /** Returns this command, or for a {@link WithCaller} the command that it wraps. */
    default StoreCommand unwrap() {
        return this;
    }

    /** Discards the versions that were superseded before {@code revision}. */
    record Compact(long revision) implements StoreCommand {}

    /**
     * Creates a lease.
     *
     * @param id the lease ID, chosen by the proposing member; never 0
     * @param ttlSeconds how long the lease lives without a renewal
     */
    record LeaseGrant(long id, long ttlSeconds) implements StoreCommand {}

    /** Revokes a lease and deletes its keys, on request or because the leader found it expired. */
    record LeaseRevoke(long id) implements StoreCommand {}

    /** Activates or deactivates an alarm. */
    record SetAlarm(Alarms.Alarm alarm, boolean active) implements StoreCommand {}

    /** Changes users, roles or permissions. */
    record ChangeAuth(AuthChange change) implements StoreCommand {}

    /**
     * Replicates an auth token to all members.
     *
     * @param authRevision the auth revision when the password was verified; the command is rejected
     *     if users or roles have changed since
     */
    record IssueToken(String user, String token, long authRevision, long issuedMillis)
            implements StoreCommand {}

    /**
     * Executes a command with the permissions of its caller, which are checked when it is applied.
     */
    record WithCaller(Caller caller, StoreCommand command) implements StoreCommand {
        @Override
        public StoreCommand unwrap() {
            return command;
        }
    }
}
