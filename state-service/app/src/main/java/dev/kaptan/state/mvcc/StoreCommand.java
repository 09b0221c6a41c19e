package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthChange;
import dev.kaptan.state.auth.Caller;

/** A change that is replicated and applied by every member in the same order. */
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

    /** The command without its caller. */
    default StoreCommand plain() {
        return this;
    }

    /** Forgets what was superseded before {@code revision}. */
    record Compact(long revision) implements StoreCommand {}

    /**
     * Creates a lease.
     *
     * @param id chosen by the proposing member, never 0
     * @param ttlSeconds how long it lives without a renewal
     */
    record LeaseGrant(long id, long ttlSeconds) implements StoreCommand {}

    /** Ends a lease, on demand or because the leader saw it expire, and deletes its keys. */
    record LeaseRevoke(long id) implements StoreCommand {}

    /** Raises an alarm, or takes it back. */
    record SetAlarm(Alarms.Alarm alarm, boolean active) implements StoreCommand {}

    /** Changes users, roles or permissions. */
    record ChangeAuth(AuthChange change) implements StoreCommand {}

    /**
     * Announces a token to all members.
     *
     * @param authRevision the auth revision of the password check; refused if users have changed
     *     since
     */
    record IssueToken(String user, String token, long authRevision, long issuedMillis)
            implements StoreCommand {}

    /**
     * Executes a command with the permissions of its caller, which are checked when it is applied.
     */
    record WithCaller(Caller caller, StoreCommand command) implements StoreCommand {
        @Override
        public StoreCommand plain() {
            return command;
        }
    }
}
