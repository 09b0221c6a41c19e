package dev.kaptan.state.mvcc;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The active alarms of all members; immutable. */
public record Alarms(Set<Alarm> active) {

    static final Alarms NONE = new Alarms(Set.of());

    public Alarms {
        active = Set.copyOf(active);
    }

    /** What can be wrong. */
    public enum AlarmKind {
        /** A member holds more than its quota: nothing may be added. */
        NO_SPACE,
        /** Members disagree on the data: nothing may be read or written. */
        CORRUPT
    }

    /** Raised for a member. */
    public record Alarm(long member, AlarmKind kind) {}

    public boolean has(AlarmKind kind) {
        return active.stream().anyMatch(each -> each.kind() == kind);
    }

    /** By member, then kind. */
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
     * Throws {@link RequestRejectedException} for what may not be done while an alarm is active, as in etcd.
     */
    void admit(StoreCommand command) {
        if (has(AlarmKind.CORRUPT) && touchesData(command)) {
            throw new RequestRejectedException(RequestRejectedException.Reason.CORRUPT);
        }
        if (has(AlarmKind.NO_SPACE) && adds(command)) {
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

    private static boolean adds(StoreCommand command) {
        return switch (command) {
            case KvOperation operation -> operation.adds();
            case StoreCommand.LeaseGrant grant -> true;
            case StoreCommand.WithCaller called -> adds(called.command());
            case StoreCommand.Compact compact -> false;
            case StoreCommand.LeaseRevoke revoke -> false;
            case StoreCommand.SetAlarm alarm -> false;
            case StoreCommand.ChangeAuth change -> false;
            case StoreCommand.IssueToken token -> false;
        };
    }
}
