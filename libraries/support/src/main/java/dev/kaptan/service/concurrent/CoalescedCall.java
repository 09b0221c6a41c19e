package dev.kaptan.service.concurrent;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Answers many callers with one call. Every answer comes from a call that began after its caller
 * asked: callers that arrive while a call is in progress share the next one. At most one call is in
 * progress.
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

    /** Coalesces a call that returns at once and completes its future later. */
    public static <T> CoalescedCall<T> ofAsync(Supplier<CompletableFuture<T>> call) {
        return new CoalescedCall<>(call, Runnable::run);
    }

    /**
     * Coalesces a call that blocks. The first caller makes it on its own thread; further threads
     * make the calls for those that arrive meanwhile.
     */
    public static <T> CoalescedCall<T> ofBlocking(Supplier<T> call) {
        return new CoalescedCall<>(
                () -> CompletableFuture.completedFuture(call.get()),
                task -> BlockingIoThreads.builder().start(task));
    }

    /** Blocks until the answer is there; throws what the call throws. */
    public T get() {
        return Futures.join(join());
    }

    /** The answer, or the failure of the call without a wrapper. */
    public CompletableFuture<T> join() {
        CompletableFuture<T> answer;
        boolean first;
        lock.lock();
        try {
            if (waiting == null) {
                waiting = new CompletableFuture<>();
            }
            answer = waiting;
            first = begin() != null;
        } finally {
            lock.unlock();
        }
        if (first) {
            make(answer);
        }
        return answer;
    }

    /** Begins the next call where none is in progress and callers wait. Requires the lock. */
    private @Nullable CompletableFuture<T> begin() {
        if (inProgress || waiting == null) {
            return null;
        }
        var begun = waiting;
        inProgress = true;
        waiting = null;
        return begun;
    }

    private void make(CompletableFuture<T> answer) {
        CompletableFuture<T> made;
        try {
            made = call.get();
        } catch (RuntimeException | Error e) {
            made = CompletableFuture.failedFuture(e);
        }
        made.whenComplete((value, failure) -> {
            makeNext();
            if (failure == null) {
                answer.complete(value);
            } else {
                answer.completeExceptionally(Futures.cause(failure));
            }
        });
    }

    private void makeNext() {
        CompletableFuture<T> following;
        lock.lock();
        try {
            inProgress = false;
            following = begin();
        } finally {
            lock.unlock();
        }
        if (following != null) {
            next.execute(() -> make(following));
        }
    }
}
