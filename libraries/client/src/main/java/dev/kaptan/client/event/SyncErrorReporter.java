package dev.kaptan.client.event;

import dev.kaptan.plugin.controller.Reconciler;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reports syncs that fail by a bug as Events on their objects, which {@code kaptan status} counts.
 * Failures of the API, the network or the container runtime are not reported. Thread-safe for
 * different keys.
 */
public final class SyncErrorReporter<K, T extends HasMetadata> {

    private static final Set<String> LANGUAGE_PACKAGES =
            Set.of("java.lang", "java.lang.reflect", "java.time", "java.time.format", "java.util");

    private final BiConsumer<T, String> failing;
    private final Consumer<T> recovered;
    private final Map<K, T> reported = new ConcurrentHashMap<>();

    /**
     * @param failing records a {@link SkippedObjectReporter#SKIPPED} Event with a message
     * @param recovered records a {@link SkippedObjectReporter#HANDLED} Event
     */
    public SyncErrorReporter(BiConsumer<T, String> failing, Consumer<T> recovered) {
        this.failing = failing;
        this.recovered = recovered;
    }

    /**
     * Returns a reconciler that reports the failures of another, and still throws them.
     *
     * @param objects returns the object of a key, or null if it is gone
     */
    public static <K> Reconciler<K> around(
            Reconciler<K> reconciler,
            EventRecorder events,
            Function<K, ? extends @Nullable HasMetadata> objects) {
        var errors =
                new SyncErrorReporter<K, HasMetadata>(
                        (object, message) ->
                                events.warning(object, SkippedObjectReporter.SKIPPED, message),
                        object ->
                                events.normal(
                                        object,
                                        SkippedObjectReporter.HANDLED,
                                        SkippedObjectReporter.HANDLED_MESSAGE));
        return key -> {
            try {
                var result = reconciler.reconcile(key);
                errors.succeeded(key);
                return result;
            } catch (RuntimeException | StackOverflowError | LinkageError failure) {
                errors.failed(key, () -> objects.apply(key), failure);
                throw failure;
            }
        };
    }

    /** Reports a failure if it is unexpected and the object exists. */
    public void failed(K key, Supplier<@Nullable T> lookup, Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null && !(cause instanceof Error)) {
            cause = cause.getCause();
        }
        var object = isBug(cause) && !Thread.currentThread().isInterrupted() ? lookup.get() : null;
        if (object != null) {
            reported.put(key, object);
            failing.accept(object, "Its sync failed unexpectedly and is retried: " + cause);
        }
    }

    /** Kaptan's code throws {@link IllegalStateException} for what a retry may resolve. */
    private static boolean isBug(Throwable cause) {
        return cause instanceof Error
                || (cause instanceof RuntimeException
                        && !(cause instanceof IllegalStateException)
                        && LANGUAGE_PACKAGES.contains(cause.getClass().getPackageName()));
    }

    public void succeeded(K key) {
        var object = reported.remove(key);
        if (object != null) {
            recovered.accept(object);
        }
    }
}
