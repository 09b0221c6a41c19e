package dev.kaptan.network.http;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Fails a request whose client stops sending its body. The timeout runs only while the proxy waits
 * for data, so a slow Pod does not count against the client.
 */
final class BodyTimeoutRequest extends Request.Wrapper {

    /** Thrown when the client sends no body data within the timeout. */
    static final class BodyTimeoutException extends IOException {

        private static final long serialVersionUID = 1;

        BodyTimeoutException(Duration timeout) {
            super("the client sent no request body data for " + timeout.toSeconds() + " s");
        }
    }

    private final Duration timeout;
    private volatile @Nullable BodyTimeoutException timedOut;

    /**
     * Wraps a request.
     *
     * @param timeout the longest allowed pause between two chunks of the body
     */
    BodyTimeoutRequest(Request request, Duration timeout) {
        super(request);
        this.timeout = timeout;
    }

    @Override
    public Content.@Nullable Chunk read() {
        var ended = timedOut;
        return ended == null ? super.read() : Content.Chunk.from(ended, true);
    }

    @Override
    public void demand(Runnable more) {
        var notified = new AtomicBoolean();
        var alarm =
                getComponents()
                        .getScheduler()
                        .schedule(
                                () -> {
                                    if (notified.compareAndSet(false, true)) {
                                        timedOut = new BodyTimeoutException(timeout);
                                        getComponents().getExecutor().execute(more);
                                    }
                                },
                                timeout.toMillis(),
                                TimeUnit.MILLISECONDS);
        super.demand(() -> {
            if (notified.compareAndSet(false, true)) {
                alarm.cancel();
                more.run();
            }
        });
    }
}
