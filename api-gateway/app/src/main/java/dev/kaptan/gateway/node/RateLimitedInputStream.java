package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits a stream to a number of bytes per second. Browser WebSockets have no backpressure, so a
 * web page uses a query parameter to ask for a rate that it can handle.
 */
final class RateLimitedInputStream extends FilterInputStream {

    /** The query parameter that sets the rate limit. This is a Kaptan extension. */
    private static final String PARAMETER = "bytesPerSecond";

    /** After an idle period, a burst may carry the bytes allowed in this much time. */
    private static final long BURST_NANOS = Duration.ofSeconds(2).toNanos();

    @FunctionalInterface
    interface Sleeper {
        void sleep(long nanos) throws InterruptedException;
    }

    private final long bytesPerSecond;
    private final LongSupplier nanoTime;
    private final Sleeper sleeper;

    /** The time at which the bytes read so far would have arrived at the configured rate. */
    private long due;

    RateLimitedInputStream(
            InputStream in, long bytesPerSecond, LongSupplier nanoTime, Sleeper sleeper) {
        super(in);
        this.bytesPerSecond = bytesPerSecond;
        this.nanoTime = nanoTime;
        this.sleeper = sleeper;
        this.due = nanoTime.getAsLong() - BURST_NANOS;
    }

    /**
     * Limits the stream to the rate in the query, if the client specifies one.
     *
     * @throws ApiException 400 if the rate is not a number of at least 10000
     */
    static InputStream of(InputStream in, QueryParameters query) {
        var pace = query.first(PARAMETER);
        if (pace.isEmpty()) {
            return in;
        }
        // Enforces a minimum rate, because a slower stream would hold its thread long after the
        // client has disconnected.
        if (!pace.matches("[1-9]\\d{4,11}")) {
            throw ApiException.badRequest(PARAMETER + " must be at least 10000: " + pace);
        }
        return new RateLimitedInputStream(
                in, Long.parseLong(pace), System::nanoTime, TimeUnit.NANOSECONDS::sleep);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int read = in.read(buffer, offset, length);
        if (read > 0) {
            long now = nanoTime.getAsLong();
            due = Math.max(due, now - BURST_NANOS) + read * 1_000_000_000L / bytesPerSecond;
            await(due - now);
        }
        return read;
    }

    private void await(long nanos) throws InterruptedIOException {
        if (nanos > 0) {
            try {
                sleeper.sleep(nanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while rate-limiting a stream");
            }
        }
    }
}
