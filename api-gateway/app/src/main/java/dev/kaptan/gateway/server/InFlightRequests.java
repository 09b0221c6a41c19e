package dev.kaptan.gateway.server;

import jakarta.servlet.http.HttpServletRequest;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.HttpStream;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Follows requests until the last byte of their answers is written. */
public final class InFlightRequests {

    private final AtomicInteger awaited = new AtomicInteger();
    private volatile boolean lastOfConnection;

    /**
     * @param isAwaited whether a server that stops waits for the answer
     */
    public void begin(HttpServletRequest request, boolean isAwaited) {
        var core = ServletContextRequest.getServletContextRequest(request);
        boolean shared = core.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
        if (isAwaited) {
            awaited.incrementAndGet();
        }
        core.addHttpStreamWrapper(stream -> new TrackedStream(stream, isAwaited, shared));
    }

    /** Those that {@link GracefulShutdown} waits for. */
    int awaited() {
        return awaited.get();
    }

    /** Ends connections of HTTP/1.1 with their next answer, which says so. */
    void endConnections() {
        lastOfConnection = true;
    }

    private final class TrackedStream extends HttpStream.Wrapper {

        private final AtomicBoolean counted;
        private final boolean shared;

        TrackedStream(HttpStream stream, boolean isAwaited, boolean shared) {
            super(stream);
            this.counted = new AtomicBoolean(isAwaited);
            this.shared = shared;
        }

        @Override
        public void prepareResponse(HttpFields.Mutable headers) {
            super.prepareResponse(headers);
            if (lastOfConnection && !shared && !headers.contains(HttpHeader.UPGRADE)) {
                headers.put(HttpFields.CONNECTION_CLOSE);
            }
        }

        @Override
        public void succeeded() {
            super.succeeded();
            over();
        }

        @Override
        public void failed(Throwable cause) {
            super.failed(cause);
            over();
        }

        private void over() {
            if (counted.getAndSet(false)) {
                awaited.decrementAndGet();
            }
        }
    }
}
