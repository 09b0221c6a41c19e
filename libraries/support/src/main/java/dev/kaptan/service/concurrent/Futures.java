package dev.kaptan.service.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Unwraps the exceptions of failed futures. */
public final class Futures {

    private Futures() {}

    /**
     * Waits for the future and throws its exception without the {@link CompletionException}
     * wrapper.
     */
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw cause(e) instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the cause of a {@link CompletionException}, or any other exception unchanged. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
    }
}
