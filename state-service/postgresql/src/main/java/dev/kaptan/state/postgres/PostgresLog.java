package dev.kaptan.state.postgres;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipOperations;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The replicated log of an instance that shares a PostgreSQL schema with others. The tables are the
 * source of truth, and the in-memory store follows them.
 */
final class PostgresLog implements ReplicatedLog<List<CommandOutcome>> {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresLog.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

    private final PostgresDatabase database;
    private final LogHead head;
    private final LostCommitGuard guard;
    private final InMemoryReplica replica;
    private final DatabaseRetry retry;
    private final BatchAppender appender;
    private final CoalescedCall<LogEntryRow> newest;
    private final RowSweeper sweeper;
    private final PostgresLeaseTracker leases;
    private final InstanceSession session;
    private final Thread sweeping;

    /**
     * Guards changes to the {@link InMemoryReplica}; reads of it need no lock. An append holds it
     * for its whole transaction, since the database allows only one append at a time anyway.
     */
    private final ReentrantLock replicaLock = new ReentrantLock();

    /** Loads the store from the tables and registers this instance. */
    PostgresLog(PostgresDatabase database, StoreStateMachine stateMachine)
            throws DuplicateInstanceNameException {
        this.database = database;
        this.head = new LogHead(database);
        this.guard = new LostCommitGuard(database);
        this.replica = new InMemoryReplica(stateMachine, database);
        this.retry = new DatabaseRetry(database.settings().requestTimeout());
        this.appender = new BatchAppender(database, replica, retry);
        this.newest = CoalescedCall.ofBlocking(() -> guard.guarded(head::read));
        this.sweeper = new RowSweeper(database);
        this.leases = new PostgresLeaseTracker(database, this, replica, retry);
        this.session = new InstanceSession(database, replica::appliedIndex, this::tryCatchUp);
        catchUp();
        session.join();
        this.sweeping = Thread.ofVirtual().name("state-sweeper").start(this::sweepPeriodically);
    }

    @Override
    public List<CommandOutcome> append(byte[] entry) {
        replicaLock.lock();
        try {
            return appender.append(entry);
        } finally {
            replicaLock.unlock();
        }
    }

    @Override
    public CompletableFuture<List<CommandOutcome>> submit(byte[] entry) {
        return CompletableFuture.supplyAsync(() -> append(entry), Thread::startVirtualThread);
    }

    /** A second entry would only wait for the lock, and take no further commands meanwhile. */
    @Override
    public int maxEntriesInFlight() {
        return 1;
    }

    /**
     * Catches up with the newest committed entry, which covers every write that any instance
     * acknowledged.
     */
    @Override
    public void barrier() {
        retry.withRetries(() -> {
            var seen = newest.get();
            if (!replica.isAt(seen)) {
                replicaLock.lock();
                try {
                    // Check again: a local append may have caught up while this thread waited for
                    // the lock.
                    if (!replica.isAt(seen)) {
                        catchUp();
                    }
                } finally {
                    replicaLock.unlock();
                }
            }
            return true;
        });
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        return CompletableFuture.runAsync(this::barrier, Thread::startVirtualThread);
    }

    /** Deletes the rows that compaction made obsolete. The tables need no snapshot. */
    @Override
    public void snapshot() {
        retry.withRetries(() -> {
            sweeper.sweep();
            return true;
        });
    }

    /** Rejects all membership changes, because instances join and leave on their own. */
    @Override
    public MembershipOperations membership() {
        return MembershipOperations.fixed();
    }

    /** Unsupported: there is no leader-only state, because everything is in the tables. */
    @Override
    public byte[] queryLeader(byte[] request) {
        throw new UnsupportedOperationException("this log has no leader-only state");
    }

    /** Always true, because database failures are recoverable without a restart. */
    @Override
    public boolean isOperational() {
        return true;
    }

    @Override
    public LogStatus status() {
        return session.status();
    }

    @Override
    public long term() {
        return session.term();
    }

    /** Always false, because other instances may write at any time. */
    @Override
    public boolean isSingleMember() {
        return false;
    }

    @Override
    public void close() {
        retry.close();
        sweeping.interrupt();
        session.close();
        database.close();
    }

    LeaseTracker leases() {
        return leases;
    }

    /** Catches up with the database. Returns false if {@code replicaLock} stays busy for 20 ms. */
    private boolean tryCatchUp() {
        if (replica.isAt(newest.get())) {
            return true;
        }
        try {
            if (!replicaLock.tryLock(20, TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            catchUp();
            return true;
        } finally {
            replicaLock.unlock();
        }
    }

    private void catchUp() {
        guard.guarded(() ->
                database.read(() -> {
                    replica.catchUp(head.read());
                    return true;
                }));
    }

    private void sweepPeriodically() {
        try {
            while (true) {
                Thread.sleep(SWEEP_INTERVAL);
                if (status().isLeader()) {
                    sweepOnce();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void sweepOnce() {
        try {
            sweeper.sweep();
        } catch (DataAccessException | TransactionException e) {
            LOG.debug("sweeping compacted rows failed and will be retried", e);
        }
    }
}
