package dev.kaptan.service.http;

import jakarta.servlet.http.HttpServletRequest;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Notices that a client has gone while the server has nothing to send to it. Jetty reads HTTP/2
 * connections all the time, but reads nothing from a client of HTTP/1.1 that awaits its answer.
 *
 * <p>The thread of the request closes it before the answer is complete.
 */
public final class ClientDisconnectDetector implements AutoCloseable {

    private static final int BUFFER_BYTES = 512;

    private final Request request;
    private final @Nullable AbstractEndPoint unread;
    private final Runnable gone;
    private boolean over;

    private ClientDisconnectDetector(Request request, @Nullable AbstractEndPoint unread, Runnable gone) {
        this.request = request;
        this.unread = unread;
        this.gone = gone;
    }

    /**
     * Runs {@code gone} when the client closes its connection or resets its stream, at most once
     * and never after {@link #close}. It must not block.
     */
    public static ClientDisconnectDetector of(HttpServletRequest request, Runnable gone) {
        var core = ServletContextRequest.getServletContextRequest(request);
        var departure = new ClientDisconnectDetector(core, unread(core), gone);
        core.addFailureListener(failure -> departure.happened());
        departure.awaitInput();
        return departure;
    }

    private static @Nullable AbstractEndPoint unread(Request request) {
        var connection = request.getConnectionMetaData();
        return connection.getHttpVersion() != HttpVersion.HTTP_2
                        && connection.getConnection().getEndPoint()
                                instanceof AbstractEndPoint client
                ? client
                : null;
    }

    private synchronized void awaitInput() {
        if (unread != null && !over) {
            unread.tryFillInterested(Callback.from(this::read, failure -> happened()));
        }
    }

    private synchronized void read() {
        if (unread == null || over) {
            return;
        }
        try {
            int read = unread.fill(BufferUtil.allocate(BUFFER_BYTES));
            if (read < 0) {
                happened();
            } else if (read == 0) {
                awaitInput();
            } else {
                // The beginning of a pipelined request is lost: its client has to send it again.
                Request.addCompletionListener(request, failure -> unread.close());
            }
        } catch (IOException e) {
            happened();
        }
    }

    private synchronized void happened() {
        if (!over) {
            over = true;
            gone.run();
        }
    }

    @Override
    public synchronized void close() {
        over = true;
        if (unread != null) {
            unread.getFillInterest().onFail(new EofException("the answer is complete"));
        }
    }
}
