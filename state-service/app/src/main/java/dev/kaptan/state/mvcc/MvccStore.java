package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.util.List;
import java.util.function.Consumer;

/**
 * The replicated state: a sorted key-value map with every revision since the last compaction.
 *
 * <p>{@link #apply} is called by one thread at a time, in log order, and depends only on the
 * preceding commands. All other methods are thread-safe.
 */
public final class MvccStore {

    private final RevisionHistory history;
    private volatile MvccState state;
    private volatile HeapSize size;

    /**
     * The store's approximate size in heap bytes.
     *
     * @param live the latest version of every key
     * @param superseded older versions retained only by the history
     */
    public record HeapSize(long live, long superseded) {}

    /** Creates an empty store. As in etcd, its revision is 1 and its compacted revision is 0. */
    public MvccStore() {
        this(
                new RevisionHistory(
                        new Revision(0, OrderStatisticTree.empty(KeyRange.ORDER), List.of())),
                0);
        history.append(new Revision(1, OrderStatisticTree.empty(KeyRange.ORDER), List.of()));
        state =
                new MvccState(
                        history.at(1),
                        OrderStatisticTree.empty(KeyRange.ORDER),
                        OrderStatisticTree.empty(KeyRange.ORDER));
    }

    private MvccStore(RevisionHistory history, long live) {
        this.history = history;
        this.state =
                new MvccState(
                        history.at(history.last()),
                        OrderStatisticTree.empty(KeyRange.ORDER),
                        OrderStatisticTree.empty(KeyRange.ORDER));
        this.size = new HeapSize(live, history.heapBytes());
    }

    /**
     * Creates a store whose history starts at the given revision.
     *
     * @param keys all keys at that revision, sorted
     * @param changes the changes of that revision
     */
    public static MvccStore startingAt(
            long revision, List<KeyValue> keys, List<KeyChange> changes) {
        var tree =
                OrderStatisticTree.ofSorted(
                        KeyRange.ORDER, keys.stream().map(KeyValue::key).toList(), keys);
        var attachments = OrderStatisticTree.<byte[], byte[]>empty(KeyRange.ORDER);
        long live = 0;
        for (var entry : keys) {
            live += entry.heapBytes();
            if (entry.lease() != 0) {
                var attachment = MvccState.attachmentKey(entry.lease(), entry.key());
                attachments = attachments.put(attachment, entry.key());
            }
        }
        var events = changes.stream().map(MvccStore::withoutPrevious).toList();
        var base = new Revision(revision, tree, events);
        return restored(
                new RevisionHistory(base),
                new MvccState(base, OrderStatisticTree.empty(KeyRange.ORDER), attachments),
                live);
    }

    /** Creates a store from the contents of a snapshot. */
    static MvccStore restored(RevisionHistory history, MvccState state, long live) {
        var store = new MvccStore(history, live);
        store.state = state;
        return store;
    }

    /**
     * Returns a store with the same keys and leases whose revision is {@code by} higher. All
     * earlier revisions count as compacted.
     */
    public MvccStore withRevisionBump(long by) {
        var head = new Revision(revision() + by, state.head().keys(), List.of());
        var bumped =
                new MvccState(
                        head, state.leases(), state.attachments(), state.auth(), state.alarms());
        return restored(new RevisionHistory(head), bumped, size.live());
    }

    /**
     * Applies a command. Throws {@link RequestRejectedException}, without changing anything, if the
     * current state does not allow it.
     */
    public CommandResult apply(StoreCommand command) {
        var stagedChanges = plan();
        var result = stagedChanges.execute(command);
        publish(stagedChanges);
        return result;
    }

    /** Returns an empty set of changes, which stay invisible until {@link #publish}. */
    public StagedChanges plan() {
        return new StagedChanges(state, history);
    }

    /** Makes staged changes visible. The store must not have changed since {@link #plan}. */
    public void publish(StagedChanges stagedChanges) {
        if (stagedChanges.base() != state) {
            throw new IllegalStateException("the store has changed since the changes were staged");
        }
        long live = size.live();
        for (var revision : stagedChanges.revisions()) {
            history.append(revision);
            for (var event : revision.events()) {
                live += event.sizeDelta();
            }
        }
        if (stagedChanges.compactedRevision() > history.first()) {
            history.compact(stagedChanges.compactedRevision());
        }
        size = new HeapSize(live, history.heapBytes());
        state = stagedChanges.state();
    }

    public ReadView view() {
        return new ReadView(state, history);
    }

    public long revision() {
        return state.head().number();
    }

    /**
     * Returns the oldest revision that can still be read or watched, or 0 if nothing was compacted.
     */
    public long compactedRevision() {
        return history.first();
    }

    public HeapSize size() {
        return size;
    }

    /**
     * Passes a revision's events to the consumer. Throws {@link RequestRejectedException} if the
     * revision has been compacted.
     */
    public void events(long revision, Consumer<KeyEvent> consumer) {
        history.eventsAt(revision).forEach(consumer);
    }

    private static KeyEvent withoutPrevious(KeyChange change) {
        return change.deletion()
                ? new KeyEvent.Delete(change.entry(), null)
                : new KeyEvent.Put(change.entry(), null);
    }

    MvccState state() {
        return state;
    }

    RevisionHistory history() {
        return history;
    }
}
