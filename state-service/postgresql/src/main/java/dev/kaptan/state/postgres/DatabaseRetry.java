package dev.kaptan.state.postgres;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Retries database calls for up to the request timeout, so that a database restart only delays
 * clients. After a longer outage, calls fail without retrying until one succeeds.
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

    /** Runs the work with retries. It must have no effect if it throws a database exception. */
    <T> T withRetries(Supplier<T> work) {
        var deadline = Deadline.in(timeout);
        for (; ; ) {
            requireOpen();
            try {
                var result = work.get();
                exhausted = false;
                return result;
            } catch (DataAccessException | TransactionException e) {
                if (exhausted || deadline.isExpired()) {
                    throw giveUp(e);
                }
                pause();
            }
        }
    }

    /** Makes all further attempts fail. */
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
            LOG.warn("the database is not responding: {}", cause.getMessage());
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
