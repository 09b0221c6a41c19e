package dev.kaptan.api.engine.webhook;

import dev.kaptan.service.concurrent.ScopedThreadLocal;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Measures how long a request waits for admission webhooks. Upstream excludes that time from {@code
 * apiserver_request_sli_duration_seconds}.
 */
public final class WebhookLatencyTracker {

    private static final ScopedThreadLocal<LongConsumer> CURRENT = new ScopedThreadLocal<>();

    private WebhookLatencyTracker() {}

    /**
     * Runs {@code serving} and reports each of its webhook waits to {@code waited}, in nanoseconds.
     */
    public static <T extends @Nullable Object> T during(LongConsumer waited, Supplier<T> serving) {
        return CURRENT.callWith(waited, serving);
    }

    /** Measures one webhook call, or several concurrent ones. */
    public static <T extends @Nullable Object> T measure(Supplier<T> call) {
        var current = CURRENT.get();
        if (current == null) {
            return call.get();
        }
        long start = System.nanoTime();
        try {
            return call.get();
        } finally {
            current.accept(System.nanoTime() - start);
        }
    }
}
