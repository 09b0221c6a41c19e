package dev.kaptan.state.postgres;

import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Retries while the database is unreachable, for as long as a request may take. A restart of the
 * database is then a pause for clients, not an error. After a longer outage every call gets one
 * attempt, until one succeeds.
 */
final class DatabaseRetry {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseRetry.class);
    private static final long PAUSE_MILLIS = 50;

    private final Duration timeout;
    private volatile boolean exhausted;
    private volatile boolean closed;

    DatabaseRetry(Duration timeout) {
        this.timeout = timeout;
    }

    /** The work must have changed nothing when it throws what the database throws. */
    <T> T withRetries(Supplier<T> work) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (; ; ) {
            requireOpen();
            try {
                var result = work.get();
                exhausted = false;
                return result;
            } catch (DataAccessException | TransactionException e) {
                if (exhausted || System.nanoTime() - deadline > 0) {
                    throw giveUp(e);
                }
                pause();
            }
        }
    }

    /** From now on nothing is tried any more. */
    void close() {
        closed = true;
    }

    void requireOpen() {
        if (closed) {
            throw ReplicatedLogException.stopped(new IllegalStateException("closed"));
        }
    }

    private ReplicatedLogException giveUp(RuntimeException cause) {
        if (!exhausted) {
            LOG.warn("the database does not answer: {}", cause.getMessage());
        }
        exhausted = true;
        requireOpen();
        return ReplicatedLogException.noLeader(cause);
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.stopped(e);
        }
    }
}
