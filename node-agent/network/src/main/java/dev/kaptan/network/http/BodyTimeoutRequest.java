package dev.kaptan.network.http;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A request whose client goes on sending its body. The time counts while somebody waits for more,
 * so that a slow Pod costs its clients nothing.
 */
final class BodyTimeoutRequest extends Request.Wrapper {

    /** The client has sent nothing for too long. */
    static final class BodyTimeoutException extends IOException {

        private static final long serialVersionUID = 1;

        BodyTimeoutException(Duration longest) {
            super("the client has sent nothing of its body for " + longest.toSeconds() + " s");
        }
    }

    private final Duration longest;
    private volatile @Nullable BodyTimeoutException silence;

    /**
     * @param longest time between two parts of the body
     */
    BodyTimeoutRequest(Request request, Duration longest) {
        super(request);
        this.longest = longest;
    }

    @Override
    public Content.@Nullable Chunk read() {
        var ended = silence;
        return ended == null ? super.read() : Content.Chunk.from(ended, true);
    }

    @Override
    public void demand(Runnable more) {
        var told = new AtomicBoolean();
        var alarm =
                getComponents()
                        .getScheduler()
                        .schedule(
                                () -> {
                                    if (told.compareAndSet(false, true)) {
                                        silence = new BodyTimeoutException(longest);
                                        getComponents().getExecutor().execute(more);
                                    }
                                },
                                longest.toMillis(),
                                TimeUnit.MILLISECONDS);
        super.demand(() -> {
            if (told.compareAndSet(false, true)) {
                alarm.cancel();
                more.run();
            }
        });
    }
}
