package dev.kaptan.state.store;

import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/** Command counts and latencies, for metrics. */
public final class CommandStats {

    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder puts = new LongAdder();
    private final LongAdder deletes = new LongAdder();
    private final LongAdder txns = new LongAdder();
    private final List<LongConsumer> commits = new CopyOnWriteArrayList<>();
    private final List<LongConsumer> applies = new CopyOnWriteArrayList<>();

    /** Returns the number of commands waiting to be committed and applied. */
    public long pending() {
        return begun.sum() - ended.sum();
    }

    /** Returns the number of commands that the log rejected or whose outcome is unknown. */
    public long failed() {
        return failed.sum();
    }

    public long puts() {
        return puts.sum();
    }

    public long deletes() {
        return deletes.sum();
    }

    public long txns() {
        return txns.sum();
    }

    /**
     * Registers a listener for the nanoseconds between submitting an entry and applying it on this
     * member.
     */
    public void onCommit(LongConsumer listener) {
        commits.add(listener);
    }

    /** Registers a listener for the nanoseconds spent applying an entry. */
    public void onApply(LongConsumer listener) {
        applies.add(listener);
    }

    void begin() {
        begun.increment();
    }

    void entryCommitted(long nanos, int commands) {
        ended.add(commands);
        commits.forEach(each -> each.accept(nanos));
    }

    void entryFailed(int commands) {
        failed.add(commands);
        ended.add(commands);
    }

    void entryApplied(long nanos, List<StoreCommand> commands) {
        commands.forEach(this::count);
        applies.forEach(each -> each.accept(nanos));
    }

    private void count(StoreCommand command) {
        if (command instanceof KvOperation.Put) {
            puts.increment();
        } else if (command instanceof KvOperation.Delete) {
            deletes.increment();
        } else if (command instanceof KvOperation.Txn) {
            txns.increment();
        }
    }
}
