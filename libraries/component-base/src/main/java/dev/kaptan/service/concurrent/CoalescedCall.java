package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets concurrent callers share the result of one call. At most one call runs at a time. Callers
 * that arrive during a call share the next one, so no result predates its caller's arrival.
 */
public final class CoalescedCall<T> {

    private final ReentrantLock lock = new ReentrantLock();
    private final Supplier<CompletableFuture<T>> call;
    private final Executor next;
    private boolean inProgress;
    private @Nullable CompletableFuture<T> waiting;

    private CoalescedCall(Supplier<CompletableFuture<T>> call, Executor next) {
        this.call = call;
        this.next = next;
    }

    /** Coalesces an asynchronous call. */
    public static <T> CoalescedCall<T> ofAsync(Supplier<CompletableFuture<T>> call) {
        return new CoalescedCall<>(call, Runnable::run);
    }

    /**
     * Coalesces a blocking call. The first call runs on its caller's thread. Follow-up calls, for
     * callers that arrived in the meantime, run on new threads.
     */
    public static <T> CoalescedCall<T> ofBlocking(Supplier<T> call) {
        return new CoalescedCall<>(
                () -> CompletableFuture.completedFuture(call.get()),
                task -> BlockingIoThreads.builder().start(task));
    }

    /** Blocks until the result is available, and rethrows the call's exception. */
    public T get() {
        return Futures.join(join());
    }

    /** Returns a future for the result, which fails with the call's unwrapped exception. */
    public CompletableFuture<T> join() {
        CompletableFuture<T> response;
        boolean first;
        lock.lock();
        try {
            if (waiting == null) {
                waiting = new CompletableFuture<>();
            }
            response = waiting;
            first = begin() != null;
        } finally {
            lock.unlock();
        }
        if (first) {
            execute(response);
        }
        return response;
    }

    /**
     * Marks the next call as in progress and returns its future. Returns null if a call is already
     * running or no caller is waiting. The caller must hold the lock.
     */
    private @Nullable CompletableFuture<T> begin() {
        if (inProgress || waiting == null) {
            return null;
        }
        var begun = waiting;
        inProgress = true;
        waiting = null;
        return begun;
    }

    private void execute(CompletableFuture<T> response) {
        CompletableFuture<T> created;
        try {
            created = call.get();
        } catch (RuntimeException | Error e) {
            created = CompletableFuture.failedFuture(e);
        }
        created.whenComplete((value, failure) -> {
            executeNext();
            if (failure == null) {
                response.complete(value);
            } else {
                response.completeExceptionally(Futures.cause(failure));
            }
        });
    }

    private void executeNext() {
        CompletableFuture<T> following;
        lock.lock();
        try {
            inProgress = false;
            following = begin();
        } finally {
            lock.unlock();
        }
        if (following != null) {
            next.execute(() -> execute(following));
        }
    }
}
