package dev.kaptan.robustness.model;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * etcd's semantics of keys: one revision for whatever a request changes, versions that start at 1 after each creation, transactions whose operations see each other's effects, leases that take their keys with them. The model has no clock: leases end by {@link ModelRequest.LeaseRevoke} only.
 */
public final class EtcdModel {

    private EtcdModel() {}

    public static ModelTransition apply(ModelState state, ModelRequest request) {
        return switch (request) {
            case ModelRequest.Operation operation -> execute(state, operation);
            case ModelRequest.LeaseGrant(long id, long ttl) -> grant(state, id, ttl);
            case ModelRequest.LeaseRevoke(long id) -> revoke(state, id);
            case ModelRequest.LeaseKeepAlive(long id) -> {
                long ttl = state.leases().getOrDefault(id, 0L);
                yield new ModelTransition.Applied(state, new ModelResponse.LeaseKeptAlive(ttl), List.of());
            }
            case ModelRequest.Compact(long revision) -> compact(state, revision);
        };
    }

    private static ModelTransition execute(ModelState state, ModelRequest.Operation operation) {
        var writing = new AtomicUpdate(state);
        try {
            var answer = writing.execute(operation);
            return new ModelTransition.Applied(writing.result(), answer, writing.changes());
        } catch (RejectedException refused) {
            return new ModelTransition.Rejected(refused.reason);
        }
    }

    private static ModelTransition grant(ModelState state, long id, long ttl) {
        if (state.leases().containsKey(id)) {
            return new ModelTransition.Rejected(RejectionReason.LEASE_EXISTS);
        }
        var leases = new TreeMap<>(state.leases());
        leases.put(id, ttl);
        return new ModelTransition.Applied(state.withLeases(leases), new ModelResponse.LeaseGranted(id, ttl), List.of());
    }

    private static ModelTransition revoke(ModelState state, long id) {
        if (!state.leases().containsKey(id)) {
            return new ModelTransition.Rejected(RejectionReason.LEASE_NOT_FOUND);
        }
        var leases = new TreeMap<>(state.leases());
        leases.remove(id);
        var changes = removal(state, id);
        return new ModelTransition.Applied(
                state.withLeases(leases).after(changes), new ModelResponse.LeaseRevoked(), changes);
    }

    /** Deletes the keys of an ended lease in one revision, in key order. */
    public static List<ModelEvent> removal(ModelState state, long lease) {
        return state.attachedTo(lease).stream()
                .<ModelEvent>map(item -> new ModelEvent.Removed(item.key(), state.revision() + 1, item))
                .toList();
    }

    private static ModelTransition compact(ModelState state, long revision) {
        if (revision <= state.compacted()) {
            return new ModelTransition.Rejected(RejectionReason.COMPACTED);
        }
        if (revision > state.revision()) {
            return new ModelTransition.Rejected(RejectionReason.FUTURE_REVISION);
        }
        return new ModelTransition.Applied(state.withCompacted(revision), new ModelResponse.Compacted(), List.of());
    }

    /** Applies operations atomically. */
    private static final class AtomicUpdate {

        private final ModelState before;
        private final List<ModelEvent> changes = new ArrayList<>();
        private ModelState now;

        AtomicUpdate(ModelState before) {
            this.before = before;
            this.now = before;
        }

        List<ModelEvent> changes() {
            return changes;
        }

        ModelState result() {
            return now;
        }

        ModelResponse execute(ModelRequest.Operation operation) {
            return switch (operation) {
                case ModelRequest.Put put -> put(put);
                case ModelRequest.Delete(var span, var previous) -> delete(span, previous);
                case ModelRequest.Get get -> get(get);
                case ModelRequest.Txn txn -> run(txn);
            };
        }

        private ModelResponse run(ModelRequest.Txn txn) {
            // Nested transactions are decided before any write, too.
            boolean holds = txn.compare().stream().allMatch(each -> each.holds(before));
            var answers = new ArrayList<ModelResponse>();
            for (var operation : holds ? txn.success() : txn.failure()) {
                answers.add(execute(operation));
            }
            return new ModelResponse.Txn(holds, answers);
        }

        private ModelResponse put(ModelRequest.Put put) {
            if (put.lease() != 0 && !before.leases().containsKey(put.lease())) {
                throw new RejectedException(RejectionReason.LEASE_NOT_FOUND);
            }
            long revision = before.revision() + 1;
            var previous = now.items().get(put.key());
            var item =
                    previous == null
                            ? new ModelKeyValue(put.key(), put.value(), revision, revision, 1, put.lease())
                            : new ModelKeyValue(
                                    put.key(),
                                    put.value(),
                                    previous.createRevision(),
                                    revision,
                                    previous.version() + 1,
                                    put.lease());
            record(new ModelEvent.Written(item, previous));
            return new ModelResponse.Put(put.previous() ? previous : null);
        }

        private ModelResponse delete(KeySpan span, boolean previous) {
            var found = now.in(span);
            for (var item : found) {
                record(new ModelEvent.Removed(item.key(), before.revision() + 1, item));
            }
            return new ModelResponse.Deleted(found.size(), previous ? found : List.of());
        }

        private ModelResponse get(ModelRequest.Get get) {
            if (get.revision() > now.revision()) {
                throw new RejectedException(RejectionReason.FUTURE_REVISION);
            }
            if (get.revision() != 0 && get.revision() < now.revision()) {
                throw new IllegalArgumentException("the model keeps no history: ask the state");
            }
            return read(now, get);
        }

        private void record(ModelEvent change) {
            changes.add(change);
            now = now.after(List.of(change));
        }
    }

    /** Answers a read from this state and ignores its revision. */
    public static ModelResponse.Range read(ModelState state, ModelRequest.Get get) {
        var found = state.in(get.span());
        boolean limited = get.limit() > 0 && found.size() > get.limit();
        var items = limited ? found.subList(0, (int) get.limit()) : found;
        return switch (get.part()) {
            case WHOLE -> new ModelResponse.Range(items, found.size(), limited);
            case KEYS ->
                    new ModelResponse.Range(
                            items.stream().map(ModelKeyValue::withoutValue).toList(), found.size(), limited);
            case COUNT -> new ModelResponse.Range(List.of(), found.size(), false);
        };
    }

    private static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final RejectionReason reason;

        RejectedException(RejectionReason reason) {
            super(null, null, false, false);
            this.reason = reason;
        }
    }
}
