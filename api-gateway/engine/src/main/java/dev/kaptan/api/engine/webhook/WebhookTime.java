package dev.kaptan.api.engine.webhook;

import dev.kaptan.service.concurrent.Scoped;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * How long a request waits for webhooks of admission. That is not the server's own time: upstream
 * leaves it out of {@code apiserver_request_sli_duration_seconds}.
 */
public final class WebhookTime {

    private static final Scoped<LongConsumer> CURRENT = new Scoped<>();

    private WebhookTime() {}

    /**
     * Serves a request on this thread.
     *
     * @param waited receives each wait in nanoseconds
     */
    public static <T extends @Nullable Object> T during(LongConsumer waited, Supplier<T> serving) {
        return CURRENT.during(waited, serving);
    }

    /** Waits for an answer, or for several at a time. */
    public static <T extends @Nullable Object> T of(Supplier<T> asking) {
        var current = CURRENT.get();
        if (current == null) {
            return asking.get();
        }
        long start = System.nanoTime();
        try {
            return asking.get();
        } finally {
            current.accept(System.nanoTime() - start);
        }
    }
}
