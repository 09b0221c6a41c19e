package dev.kaptan.service.http;

import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Detects a client disconnect while the server has nothing to send. Jetty does not notice this on
 * HTTP/1.1, because it does not read from a client that is waiting for a response.
 *
 * <p>The request thread must close the detector before completing the response.
 */
public final class ClientDisconnectDetector implements AutoCloseable {

    private static final int BUFFER_BYTES = 512;

    private final Request request;
    private final @Nullable AbstractEndPoint http1EndPoint;
    private final Runnable onDisconnect;
    private boolean finished;

    private ClientDisconnectDetector(
            Request request, @Nullable AbstractEndPoint http1EndPoint, Runnable onDisconnect) {
        this.request = request;
        this.http1EndPoint = http1EndPoint;
        this.onDisconnect = onDisconnect;
    }

    /**
     * Runs the callback when the client closes its connection or resets its stream, at most once
     * and never after {@link #close}. The callback must not block.
     */
    public static ClientDisconnectDetector of(Request request, Runnable onDisconnect) {
        var detector = new ClientDisconnectDetector(request, http1EndPoint(request), onDisconnect);
        request.addFailureListener(failure -> detector.notifyDisconnected());
        detector.awaitInput();
        return detector;
    }

    private static @Nullable AbstractEndPoint http1EndPoint(Request request) {
        var connection = request.getConnectionMetaData();
        return connection.getHttpVersion() != HttpVersion.HTTP_2
                        && connection.getConnection().getEndPoint()
                                instanceof AbstractEndPoint client
                ? client
                : null;
    }

    private synchronized void awaitInput() {
        if (http1EndPoint != null && !finished) {
            http1EndPoint.tryFillInterested(
                    Callback.from(this::read, failure -> notifyDisconnected()));
        }
    }

    private synchronized void read() {
        if (http1EndPoint == null || finished) {
            return;
        }
        try {
            int read = http1EndPoint.fill(BufferUtil.allocate(BUFFER_BYTES));
            if (read < 0) {
                notifyDisconnected();
            } else if (read == 0) {
                awaitInput();
            } else {
                // The read consumed part of a pipelined request. Close the connection after the
                // response, so that the client resends that request.
                Request.addCompletionListener(request, failure -> http1EndPoint.close());
            }
        } catch (IOException e) {
            notifyDisconnected();
        }
    }

    private synchronized void notifyDisconnected() {
        if (!finished) {
            finished = true;
            onDisconnect.run();
        }
    }

    @Override
    public synchronized void close() {
        finished = true;
        if (http1EndPoint != null) {
            http1EndPoint.getFillInterest().onFail(new EofException("the response is complete"));
        }
    }
}
