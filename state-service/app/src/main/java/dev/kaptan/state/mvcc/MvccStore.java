package dev.kaptan.state.mvcc;

import java.util.List;
import java.util.function.Consumer;

/**
 * The replicated state: a sorted map of keys with every revision since the last compaction.
 *
 * <p>{@link #apply} is called by one thread at a time, in the order of the log, and depends on
 * nothing but the commands before it. Everything else may be called by any thread at any time.
 */
public final class MvccStore {

    private final RevisionHistory history;
    private volatile MvccState state;
    private volatile HeapSize size;

    /**
     * What the store holds, in rough heap bytes.
     *
     * @param live the newest version of every key
     * @param superseded what only the history keeps
     */
    public record HeapSize(long live, long superseded) {}

    /** An empty store; as in etcd its revision is 1, and 0 stands for "never compacted". */
    public MvccStore() {
        this(new RevisionHistory(new Revision(0, OrderStatisticTree.empty(), List.of())), 0);
        history.append(new Revision(1, OrderStatisticTree.empty(), List.of()));
        state = new MvccState(history.at(1), OrderStatisticTree.empty(), OrderStatisticTree.empty());
    }

    private MvccStore(RevisionHistory history, long live) {
        this.history = history;
        this.state =
                new MvccState(history.at(history.last()), OrderStatisticTree.empty(), OrderStatisticTree.empty());
        this.size = new HeapSize(live, history.weight());
    }

    /**
     * A store whose history begins at a revision.
     *
     * @param keys all keys at that revision, sorted
     * @param changes the changes of that revision
     */
    public static MvccStore beginningAt(long revision, List<KeyValue> keys, List<KeyChange> changes) {
        var tree = OrderStatisticTree.ofSorted(keys.stream().map(KeyValue::key).toList(), keys);
        var attachments = OrderStatisticTree.<byte[]>empty();
        long live = 0;
        for (var entry : keys) {
            live += entry.weight();
            if (entry.lease() != 0) {
                var attachment = MvccState.attachmentKey(entry.lease(), entry.key());
                attachments = attachments.put(attachment, entry.key());
            }
        }
        var events = changes.stream().map(MvccStore::withoutPrevious).toList();
        var base = new Revision(revision, tree, events);
        return restored(new RevisionHistory(base), new MvccState(base, OrderStatisticTree.empty(), attachments), live);
    }

    /** A store as a snapshot describes it. */
    static MvccStore restored(RevisionHistory history, MvccState state, long live) {
        var store = new MvccStore(history, live);
        store.state = state;
        return store;
    }

    /**
     * The same keys and leases as another store that stands {@code by} revisions later and has
     * compacted everything before.
     */
    public MvccStore leapt(long by) {
        var head = new Revision(revision() + by, state.head().keys(), List.of());
        var leapt =
                new MvccState(head, state.leases(), state.attachments(), state.auth(), state.alarms());
        return restored(new RevisionHistory(head), leapt, size.live());
    }

    /**
     * Throws {@link RequestRejectedException}, having changed nothing, for what the state forbids.
     */
    public CommandResult apply(StoreCommand command) {
        var plan = plan();
        var result = plan.execute(command);
        publish(plan);
        return result;
    }

    /** Begins a plan on the current state. */
    public StagedChanges plan() {
        return new StagedChanges(state, history);
    }

    /** Makes a plan's changes visible. Nothing else may have been published since it was begun. */
    public void publish(StagedChanges plan) {
        if (plan.base() != state) {
            throw new IllegalStateException("the store has moved on since the plan was made");
        }
        long live = size.live();
        for (var revision : plan.revisions()) {
            history.append(revision);
            for (var event : revision.events()) {
                live += event.growth();
            }
        }
        if (plan.compactedRevision() > history.first()) {
            history.compact(plan.compactedRevision());
        }
        size = new HeapSize(live, history.weight());
        state = plan.state();
    }

    public ReadView view() {
        return new ReadView(state, history);
    }

    public long revision() {
        return state.head().number();
    }

    /** The oldest revision that can still be read or watched from; 0 if nothing was compacted. */
    public long compactedRevision() {
        return history.first();
    }

    public HeapSize size() {
        return size;
    }

    /**
     * Hands out a revision's events; throws {@link RequestRejectedException} if it has been compacted.
     */
    public void events(long revision, Consumer<KeyEvent> consumer) {
        history.at(revision).events().forEach(consumer);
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
