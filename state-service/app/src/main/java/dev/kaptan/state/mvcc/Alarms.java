package dev.kaptan.state.mvcc;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The immutable set of active alarms of all members. */
public record Alarms(Set<Alarm> active) {

    static final Alarms NONE = new Alarms(Set.of());

    public Alarms {
        active = Set.copyOf(active);
    }

    /** The type of an alarm. */
    public enum AlarmKind {
        /** A member exceeds its quota; writes that add data are rejected. */
        NO_SPACE,
        /** Members disagree on the data; all reads and writes are rejected. */
        CORRUPT
    }

    /** An alarm raised for one member. */
    public record Alarm(long member, AlarmKind kind) {}

    public boolean has(AlarmKind kind) {
        return active.stream().anyMatch(each -> each.kind() == kind);
    }

    /** Returns the alarms sorted by member, then by kind. */
    public List<Alarm> sorted() {
        var sorted = new ArrayList<>(active);
        sorted.sort((one, other) ->
                one.member() == other.member()
                        ? one.kind().compareTo(other.kind())
                        : Long.compareUnsigned(one.member(), other.member()));
        return sorted;
    }

    Alarms with(Alarm alarm) {
        var changed = new LinkedHashSet<>(active);
        return changed.add(alarm) ? new Alarms(changed) : this;
    }

    Alarms without(Alarm alarm) {
        var changed = new LinkedHashSet<>(active);
        return changed.remove(alarm) ? new Alarms(changed) : this;
    }

    /**
     * Throws {@link RequestRejectedException} if an active alarm forbids the command, as in etcd.
     */
    void checkAllowed(StoreCommand command) {
        if (has(AlarmKind.CORRUPT) && touchesData(command)) {
            throw new RequestRejectedException(RequestRejectedException.Reason.CORRUPT);
        }
        if (has(AlarmKind.NO_SPACE) && growsStore(command)) {
            throw new RequestRejectedException(RequestRejectedException.Reason.NO_SPACE);
        }
    }

    private static boolean touchesData(StoreCommand command) {
        return switch (command) {
            case KvOperation.Put put -> true;
            case KvOperation.Delete delete -> true;
            case KvOperation.Txn txn -> true;
            case StoreCommand.Compact compact -> true;
            case StoreCommand.LeaseGrant grant -> true;
            case StoreCommand.LeaseRevoke revoke -> true;
            case StoreCommand.SetAlarm alarm -> false;
            case StoreCommand.ChangeAuth change -> false;
            case StoreCommand.IssueToken token -> false;
            case StoreCommand.WithCaller called -> touchesData(called.command());
        };
    }

    private static boolean growsStore(StoreCommand command) {
        return switch (command) {
            case KvOperation operation -> operation.growsStore();
            case StoreCommand.LeaseGrant grant -> true;
            case StoreCommand.WithCaller called -> growsStore(called.command());
            case StoreCommand.Compact compact -> false;
            case StoreCommand.LeaseRevoke revoke -> false;
            case StoreCommand.SetAlarm alarm -> false;
            case StoreCommand.ChangeAuth change -> false;
            case StoreCommand.IssueToken token -> false;
        };
    }
}
