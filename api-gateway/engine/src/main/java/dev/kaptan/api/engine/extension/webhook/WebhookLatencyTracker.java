package dev.kaptan.api.engine.extension.webhook;

import dev.kaptan.service.concurrent.ScopedThreadLocal;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * How long a request waits for webhooks of admission. That is not the server's own time: upstream
 * leaves it out of {@code apiserver_request_sli_duration_seconds}.
 */
public final class WebhookLatencyTracker {

    private static final ScopedThreadLocal<LongConsumer> CURRENT = new ScopedThreadLocal<>();

    private WebhookLatencyTracker() {}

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
