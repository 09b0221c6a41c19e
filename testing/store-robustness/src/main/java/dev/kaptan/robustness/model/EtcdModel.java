package dev.kaptan.robustness.model;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Models etcd's key semantics: each request creates at most one revision, versions restart at 1
 * when a key is recreated, operations in a transaction see each other's effects, and revoking a
 * lease deletes its keys. The model has no clock, so leases end only through {@link
 * ModelRequest.LeaseRevoke}.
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
                yield new ModelTransition.Applied(
                        state, new ModelResponse.LeaseKeptAlive(ttl), List.of());
            }
            case ModelRequest.Compact(long revision) -> compact(state, revision);
        };
    }

    private static ModelTransition execute(ModelState state, ModelRequest.Operation operation) {
        var atomicUpdate = new AtomicUpdate(state);
        try {
            var modelResponse = atomicUpdate.execute(operation);
            return new ModelTransition.Applied(
                    atomicUpdate.result(), modelResponse, atomicUpdate.changes());
        } catch (RejectedException rejected) {
            return new ModelTransition.Rejected(rejected.reason);
        }
    }

    private static ModelTransition grant(ModelState state, long id, long ttl) {
        if (state.leases().containsKey(id)) {
            return new ModelTransition.Rejected(StoreErrorCode.LEASE_EXISTS);
        }
        var leases = new TreeMap<>(state.leases());
        leases.put(id, ttl);
        return new ModelTransition.Applied(
                state.withLeases(leases), new ModelResponse.LeaseGranted(id, ttl), List.of());
    }

    private static ModelTransition revoke(ModelState state, long id) {
        if (!state.leases().containsKey(id)) {
            return new ModelTransition.Rejected(StoreErrorCode.LEASE_NOT_FOUND);
        }
        var leases = new TreeMap<>(state.leases());
        leases.remove(id);
        var changes = leaseDeletions(state, id);
        return new ModelTransition.Applied(
                state.withLeases(leases).after(changes), new ModelResponse.LeaseRevoked(), changes);
    }

    /** Returns the delete events that revoking a lease causes, in key order. */
    public static List<ModelEvent> leaseDeletions(ModelState state, long lease) {
        return state.attachedTo(lease).stream()
                .<ModelEvent>map(keyValue ->
                        new ModelEvent.Removed(keyValue.key(), state.revision() + 1, keyValue))
                .toList();
    }

    private static ModelTransition compact(ModelState state, long revision) {
        if (revision <= state.compacted()) {
            return new ModelTransition.Rejected(StoreErrorCode.COMPACTED);
        }
        if (revision > state.revision()) {
            return new ModelTransition.Rejected(StoreErrorCode.FUTURE_REVISION);
        }
        return new ModelTransition.Applied(
                state.withCompacted(revision), new ModelResponse.Compacted(), List.of());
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
            // Evaluate comparisons against the state before any write, even in nested transactions.
            boolean holds = txn.compare().stream().allMatch(each -> each.matches(before));
            var responses = new ArrayList<ModelResponse>();
            for (var operation : holds ? txn.success() : txn.failure()) {
                responses.add(execute(operation));
            }
            return new ModelResponse.Txn(holds, responses);
        }

        private ModelResponse put(ModelRequest.Put put) {
            if (put.lease() != 0 && !before.leases().containsKey(put.lease())) {
                throw new RejectedException(StoreErrorCode.LEASE_NOT_FOUND);
            }
            long revision = before.revision() + 1;
            var previous = now.items().get(put.key());
            var keyValue =
                    previous == null
                            ? new ModelKeyValue(
                                    put.key(), put.value(), revision, revision, 1, put.lease())
                            : new ModelKeyValue(
                                    put.key(),
                                    put.value(),
                                    previous.createRevision(),
                                    revision,
                                    previous.version() + 1,
                                    put.lease());
            record(new ModelEvent.Written(keyValue, previous));
            return new ModelResponse.Put(put.previous() ? previous : null);
        }

        private ModelResponse delete(KeySpan span, boolean previous) {
            var found = now.in(span);
            for (var keyValue : found) {
                record(new ModelEvent.Removed(keyValue.key(), before.revision() + 1, keyValue));
            }
            return new ModelResponse.Deleted(found.size(), previous ? found : List.of());
        }

        private ModelResponse get(ModelRequest.Get get) {
            if (get.revision() > now.revision()) {
                throw new RejectedException(StoreErrorCode.FUTURE_REVISION);
            }
            if (get.revision() != 0 && get.revision() < now.revision()) {
                throw new IllegalArgumentException(
                        "the model keeps no history: read from the state at that revision");
            }
            return read(now, get);
        }

        private void record(ModelEvent modelEvent) {
            changes.add(modelEvent);
            now = now.after(List.of(modelEvent));
        }
    }

    /** Serves a read from the given state, ignoring the request's revision. */
    public static ModelResponse.Range read(ModelState state, ModelRequest.Get get) {
        var found = state.in(get.span());
        boolean limited = get.limit() > 0 && found.size() > get.limit();
        var items = limited ? found.subList(0, (int) get.limit()) : found;
        return switch (get.readProjection()) {
            case WHOLE -> new ModelResponse.Range(items, found.size(), limited);
            case KEYS ->
                    new ModelResponse.Range(
                            items.stream().map(ModelKeyValue::withoutValue).toList(),
                            found.size(),
                            limited);
            case COUNT -> new ModelResponse.Range(List.of(), found.size(), false);
        };
    }

    private static final class RejectedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final StoreErrorCode reason;

        RejectedException(StoreErrorCode reason) {
            super(null, null, false, false);
            this.reason = reason;
        }
    }
}
