package dev.kaptan.service.concurrent;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Waits for futures and unwraps their exceptions. */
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

    /** Runs the action for every item at once and waits for all. Then throws the first failure. */
    public static <T> void forEachConcurrently(Collection<T> items, Consumer<? super T> action) {
        List<CompletableFuture<Void>> results;
        try (var threads = BlockingIoThreads.perTask("each")) {
            results =
                    items.stream()
                            .map(item ->
                                    CompletableFuture.runAsync(() -> action.accept(item), threads))
                            .toList();
        }
        results.forEach(Futures::join);
    }

    /** Returns the cause of a {@link CompletionException}, or any other exception unchanged. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
    }
}
