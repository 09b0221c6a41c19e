package dev.kaptan.api.http;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Tracks requests until the last byte of their responses is written. */
final class InFlightRequestTracker {

    private final AtomicInteger awaited = new AtomicInteger();
    private volatile boolean closeAfterResponse;

    /**
     * Starts tracking a request.
     *
     * @param isAwaited whether a stopping server waits for the response
     */
    void begin(Request request, boolean isAwaited) {
        boolean multiplexed =
                request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
        if (isAwaited) {
            awaited.incrementAndGet();
        }
        request.addHttpStreamWrapper(stream -> new TrackedStream(stream, isAwaited, multiplexed));
    }

    /** Returns the number of requests that {@link GracefulShutdown} waits for. */
    int awaited() {
        return awaited.get();
    }

    /** Adds {@code Connection: close} to the next response of each HTTP/1.1 connection. */
    void disableKeepAlive() {
        closeAfterResponse = true;
    }

    private final class TrackedStream extends HttpStream.Wrapper {

        private final AtomicBoolean counted;
        private final boolean multiplexed;

        TrackedStream(HttpStream stream, boolean isAwaited, boolean multiplexed) {
            super(stream);
            this.counted = new AtomicBoolean(isAwaited);
            this.multiplexed = multiplexed;
        }

        @Override
        public void prepareResponse(HttpFields.Mutable headers) {
            super.prepareResponse(headers);
            if (closeAfterResponse && !multiplexed && !headers.contains(HttpHeader.UPGRADE)) {
                headers.put(HttpFields.CONNECTION_CLOSE);
            }
        }

        @Override
        public void succeeded() {
            super.succeeded();
            finish();
        }

        @Override
        public void failed(Throwable cause) {
            super.failed(cause);
            finish();
        }

        private void finish() {
            if (counted.getAndSet(false)) {
                awaited.decrementAndGet();
            }
        }
    }
}
