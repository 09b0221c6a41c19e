package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The effects of commands that are executed but not yet visible in the store. Each command sees the
 * changes of those before it. {@link MvccStore#publish} makes them visible. Not thread-safe.
 */
public final class StagedChanges implements RevisionSource {

    private final MvccState base;
    private final RevisionHistory history;
    private final List<Revision> revisions = new ArrayList<>(1);
    private final List<LeaseChange> leaseChanges = new ArrayList<>(0);
    private MvccState state;
    private long compacted;

    /** A lease grant or revocation. */
    public sealed interface LeaseChange {
        record Granted(long id, long ttlSeconds) implements LeaseChange {}

        record Revoked(long id) implements LeaseChange {}
    }

    StagedChanges(MvccState base, RevisionHistory history) {
        this.base = base;
        this.history = history;
        this.state = base;
        this.compacted = history.first();
    }

    /**
     * Executes a command. Throws {@link RequestRejectedException}, without changing anything, if
     * the state does not allow it.
     */
    public CommandResult execute(StoreCommand command) {
        try {
            CommandAuthorizer.check(state, command);
            state.alarms().checkAllowed(command);
            return executeAuthorized(command);
        } catch (AuthException e) {
            throw new RequestRejectedException(e.rejection());
        }
    }

    /** Stages the next revision from key changes that another member committed. */
    public void replay(List<KeyChange> changes) {
        var transaction = new MvccTransaction(state, this);
        changes.forEach(transaction::replay);
        commit(transaction);
    }

    /**
     * Replays another member's lease change. Changes to the lease's keys are replayed separately.
     */
    public void replay(LeaseChange change) {
        var transaction = new MvccTransaction(state, this);
        switch (change) {
            case LeaseChange.Granted(long id, long ttl) ->
                    transaction.replay(new MvccState.Lease(id, ttl));
            case LeaseChange.Revoked(long id) -> transaction.replayRevocation(id);
        }
        leaseChanges.add(change);
        commit(transaction);
    }

    /** Replays a compaction. Has no effect if the store is already compacted further. */
    public void replayCompaction(long revision) {
        compacted = Math.max(compacted, revision);
    }

    /** Replaces users, roles and alarms with those encoded by another member. */
    public void replayAdminState(byte[] encoded) {
        state = AdminStateCodec.decode(state, encoded);
    }

    /**
     * Returns the resulting users, roles and alarms in encoded form, or null if they are unchanged.
     */
    public byte @Nullable [] changedAdminState() {
        boolean same = state.auth() == base.auth() && state.alarms() == base.alarms();
        return same ? null : AdminStateCodec.encode(state);
    }

    /** Returns the store's revision after these changes. */
    public long revision() {
        return state.head().number();
    }

    /** Returns the compacted revision after these changes. */
    public long compactedRevision() {
        return compacted;
    }

    /** Returns the events of each new revision, starting after the store's current revision. */
    public List<List<KeyEvent>> events() {
        return revisions.stream().map(Revision::events).toList();
    }

    /** Returns the lease changes in order. */
    public List<LeaseChange> leaseChanges() {
        return List.copyOf(leaseChanges);
    }

    /** Returns whether no changes are staged. */
    public boolean isEmpty() {
        return state == base && compacted == history.first();
    }

    @Override
    public Revision at(long number) {
        if (number < compacted) {
            throw new RequestRejectedException(RequestRejectedException.Reason.COMPACTED);
        }
        long planned = number - base.head().number() - 1;
        return planned < 0 ? history.at(number) : revisions.get(Math.toIntExact(planned));
    }

    MvccState base() {
        return base;
    }

    MvccState state() {
        return state;
    }

    List<Revision> revisions() {
        return revisions;
    }

    private CommandResult executeAuthorized(StoreCommand command) {
        return switch (command) {
            case StoreCommand.SetAlarm alarm -> setAlarm(alarm);
            case StoreCommand.ChangeAuth(var change) -> {
                state = state.with(state.auth().with(change));
                yield new CommandResult.AuthChanged();
            }
            case StoreCommand.IssueToken issue -> {
                CommandAuthorizer.checkToken(state.auth(), issue);
                yield new CommandResult.TokenIssued();
            }
            case StoreCommand.WithCaller called -> executeAuthorized(called.command());
            case StoreCommand.Compact compact -> compact(compact.revision());
            case KvOperation operation -> transact(each -> each.run(operation));
            case StoreCommand.LeaseGrant grant -> transact(each -> grant(each, grant));
            case StoreCommand.LeaseRevoke revoke -> transact(each -> revoke(each, revoke));
        };
    }

    private CommandResult transact(Function<MvccTransaction, CommandResult> work) {
        var transaction = new MvccTransaction(state, this);
        var result = work.apply(transaction);
        commit(transaction);
        return result;
    }

    private CommandResult setAlarm(StoreCommand.SetAlarm set) {
        var before = state.alarms();
        var after = set.active() ? before.with(set.alarm()) : before.without(set.alarm());
        state = state.with(after);
        return new CommandResult.AlarmSet(after == before && !set.active() ? null : set.alarm());
    }

    private CommandResult grant(MvccTransaction transaction, StoreCommand.LeaseGrant grant) {
        var result = transaction.grant(grant);
        leaseChanges.add(new LeaseChange.Granted(grant.id(), grant.ttlSeconds()));
        return result;
    }

    private CommandResult revoke(MvccTransaction transaction, StoreCommand.LeaseRevoke revoke) {
        var result = transaction.revoke(revoke);
        leaseChanges.add(new LeaseChange.Revoked(revoke.id()));
        return result;
    }

    private CommandResult compact(long revision) {
        if (revision <= compacted) {
            throw new RequestRejectedException(RequestRejectedException.Reason.COMPACTED);
        }
        if (revision > revision()) {
            throw new RequestRejectedException(RequestRejectedException.Reason.FUTURE_REVISION);
        }
        compacted = revision;
        return new CommandResult.Compacted();
    }

    private void commit(MvccTransaction transaction) {
        var changed = transaction.commit();
        if (changed.head() != state.head()) {
            revisions.add(changed.head());
        }
        state = changed;
    }
}
