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
 * The bytes of a stream, no more than some of them a second. A WebSocket has no way for a page to
 * say that it is too slow: browsers keep what the page has not dealt with, without a bound. So a
 * page names its pace in the query of the request, and a program that writes faster has to wait.
 */
final class RateLimitedInputStream extends FilterInputStream {

    /** Of the query; Kaptan's own. */
    private static final String PARAMETER = "bytesPerSecond";

    /** What comes after a pause passes at once, up to the bytes of this time. */
    private static final long BURST_NANOS = Duration.ofSeconds(2).toNanos();

    /** Waits for some nanoseconds. */
    @FunctionalInterface
    interface Sleeper {
        void last(long nanos) throws InterruptedException;
    }

    private final long bytesPerSecond;
    private final LongSupplier nanoTime;
    private final Sleeper pause;

    /** When the bytes that have passed would have come at the pace. */
    private long due;

    RateLimitedInputStream(InputStream in, long bytesPerSecond, LongSupplier nanoTime, Sleeper pause) {
        super(in);
        this.bytesPerSecond = bytesPerSecond;
        this.nanoTime = nanoTime;
        this.pause = pause;
        this.due = nanoTime.getAsLong() - BURST_NANOS;
    }

    /**
     * The stream itself where the client names no pace.
     *
     * @throws ApiException 400 if the pace is no number from 10000 on
     */
    static InputStream of(InputStream in, QueryParameters query) {
        var pace = query.first(PARAMETER);
        if (pace.isEmpty()) {
            return in;
        }
        // A slower stream would keep its thread long after the client has gone.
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
                pause.last(nanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while a client was to be spared");
            }
        }
    }
}
