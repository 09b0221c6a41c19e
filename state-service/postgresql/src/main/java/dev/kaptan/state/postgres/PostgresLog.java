package dev.kaptan.state.postgres;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.Membership;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The log of one instance among those that share a schema. What the tables say is the truth; the
 * store in the heap follows.
 */
final class PostgresLog implements ReplicatedLog<List<CommandOutcome>> {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresLog.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

    private final PostgresDatabase database;
    private final BatchRepository batches;
    private final InMemoryReplica replica;
    private final DatabaseRetry retry;
    private final BatchAppender appender;
    private final CoalescedCall<BatchRow> newest;
    private final RowSweeper sweeper;
    private final PostgresLeaseTracker leases;
    private final InstanceSession session;
    private final Thread sweeping;

    /**
     * Held while the replica changes. Appends hold it during their whole transaction, since the
     * database admits one appending instance at a time anyway. Reads never take it.
     */
    private final ReentrantLock turn = new ReentrantLock();

    /** Loads what the tables hold, and joins the instances. */
    PostgresLog(PostgresDatabase database, StoreStateMachine machine) throws SQLException, DuplicateInstanceNameException {
        this.database = database;
        this.batches = database.repository(BatchRepository.class);
        this.replica = new InMemoryReplica(machine, database);
        this.retry = new DatabaseRetry(database.settings().requestTimeout());
        this.appender = new BatchAppender(database, replica, retry);
        this.newest = CoalescedCall.ofBlocking(batches::newest);
        this.sweeper = new RowSweeper(database);
        this.leases = new PostgresLeaseTracker(database, this, replica, retry);
        this.session = new InstanceSession(database, this::follow);
        catchUp();
        session.join();
        this.sweeping = Thread.ofVirtual().name("state-sweeper").start(this::sweepNowAndThen);
    }

    @Override
    public List<CommandOutcome> append(byte[] entry) {
        turn.lock();
        try {
            return appender.append(entry);
        } finally {
            turn.unlock();
        }
    }

    @Override
    public CompletableFuture<List<CommandOutcome>> submit(byte[] entry) {
        return CompletableFuture.supplyAsync(() -> append(entry), Thread::startVirtualThread);
    }

    /** Whatever was acknowledged anywhere is committed, and so in the newest entry. */
    @Override
    public void barrier() {
        retry.withRetries(() -> {
            var seen = newest.get();
            if (seen.index() != replica.appliedIndex()) {
                turn.lock();
                try {
                    // An append of this instance may have published it while the turn was awaited.
                    if (seen.index() != replica.appliedIndex()) {
                        catchUp();
                    }
                } finally {
                    turn.unlock();
                }
            }
            return true;
        });
    }

    @Override
    public CompletableFuture<Void> submitBarrier() {
        return CompletableFuture.runAsync(this::barrier, Thread::startVirtualThread);
    }

    /** The tables are always on disk; what compaction has superseded is deleted now. */
    @Override
    public void snapshot() {
        retry.withRetries(() -> {
            sweeper.sweep();
            return true;
        });
    }

    /** Instances come and go by themselves. */
    @Override
    public Membership membership() {
        return Membership.fixed();
    }

    /** Nothing is known to the leader alone: the tables know it. */
    @Override
    public byte[] askLeader(byte[] question) {
        throw new UnsupportedOperationException("the leader of this log knows nothing of its own");
    }

    /** What a database lacks comes back by itself. */
    @Override
    public boolean works() {
        return true;
    }

    @Override
    public LogStatus status() {
        return session.status(replica.appliedIndex());
    }

    @Override
    public long term() {
        return session.term();
    }

    /** Others may write at any time. */
    @Override
    public boolean alone() {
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

    /** Catches up without waiting long for a turn; answers whether it had one. */
    private boolean follow() {
        try {
            if (!turn.tryLock(20, TimeUnit.MILLISECONDS)) {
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
            turn.unlock();
        }
    }

    private void catchUp() {
        database.read(() -> {
            replica.catchUp(batches.newest());
            return true;
        });
    }

    private void sweepNowAndThen() {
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
            LOG.debug("what is compacted is swept later", e);
        }
    }
}
