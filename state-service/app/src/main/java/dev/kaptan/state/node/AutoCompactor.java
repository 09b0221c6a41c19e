package dev.kaptan.state.node;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.StateStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.LongSupplier;

/**
 * Compacts the revisions that are too old or too many. If the history exceeds its heap limit, also
 * compacts its older half. Only the leader compacts, on behalf of all members.
 */
final class AutoCompactor {

    private static final Logger LOG = LoggerFactory.getLogger(AutoCompactor.class);

    private final StateStore store;
    private final HistoryRetention retention;
    private final LongSupplier nanoClock;
    private long sampledRevision;
    private long sampledAt;

    AutoCompactor(StateStore store, HistoryRetention retention, LongSupplier nanoClock) {
        this.store = store;
        this.retention = retention;
        this.nanoClock = nanoClock;
        sample();
    }

    /** Compacts if due. Call every few seconds, from one thread. */
    void check() {
        MvccStore local = store.local();
        if (local.size().superseded() > retention.bytes()) {
            compact(local, (local.compactedRevision() + local.revision() + 1) / 2);
        }
        if (retention.revisions() > 0) {
            compact(local, local.revision() - retention.revisions());
        }
        if (retention.time().isPositive()
                && nanoClock.getAsLong() - sampledAt >= retention.time().toNanos()) {
            compact(local, sampledRevision);
            sample();
        }
    }

    private void sample() {
        sampledRevision = store.local().revision();
        sampledAt = nanoClock.getAsLong();
    }

    private void compact(MvccStore local, long revision) {
        if (revision <= local.compactedRevision() || !store.status().isLeader()) {
            return;
        }
        try {
            store.executeAsLeader(new StoreCommand.Compact(revision));
        } catch (RequestRejectedException alreadyDone) {
            LOG.debug("history is already compacted beyond revision {}", revision);
        } catch (ReplicatedLogException e) {
            LOG.warn("history was not compacted at revision {}: {}", revision, e.getMessage());
        }
    }
}
