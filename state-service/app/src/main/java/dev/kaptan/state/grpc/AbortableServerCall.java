package dev.kaptan.state.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * A server call that any thread can abort. The handler sees the cancellation immediately, even if
 * the client has stopped reading.
 */
final class AbortableServerCall<Q, A>
        extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {

    private final ReentrantLock sending = new ReentrantLock();
    private final Context.CancellableContext context = Context.current().withCancellation();
    private final Consumer<AbortableServerCall<Q, A>> onEnd;

    /** True once the call has ended, for whatever reason; guarded by {@link #sending}. */
    private boolean closed;

    /** True if the call was aborted from outside its handler. */
    private volatile boolean aborted;

    private ServerCall.Listener<Q> handler = new ServerCall.Listener<>() {};

    /** Wraps a call. {@code onEnd} runs when the call ends, possibly more than once. */
    AbortableServerCall(ServerCall<Q, A> call, Consumer<AbortableServerCall<Q, A>> onEnd) {
        super(call);
        this.onEnd = onEnd;
    }

    /** Starts the call. Must be called exactly once, before any other method. */
    ServerCall.Listener<Q> start(Metadata headers, ServerCallHandler<Q, A> next) {
        handler = Contexts.interceptCall(context, this, headers, next);
        return new AbortAwareListener(handler);
    }

    /**
     * Closes the call with the given status. To the handler, the client appears to have cancelled.
     */
    void abort(Status status) {
        sending.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            aborted = true;
            super.close(status, new Metadata());
        } finally {
            sending.unlock();
        }
        finish(status.asException());
        handler.onCancel();
    }

    @Override
    public void sendHeaders(Metadata headers) {
        unlessAborted(() -> super.sendHeaders(headers));
    }

    @Override
    public void sendMessage(A message) {
        unlessAborted(() -> super.sendMessage(message));
    }

    @Override
    public void close(Status status, Metadata trailers) {
        unlessAborted(() -> {
            closed = true;
            super.close(status, trailers);
        });
    }

    @Override
    public boolean isCancelled() {
        return aborted || super.isCancelled();
    }

    private void unlessAborted(Runnable step) {
        sending.lock();
        try {
            if (!aborted) {
                step.run();
            }
        } finally {
            sending.unlock();
        }
    }

    private void finish(@Nullable Throwable cause) {
        onEnd.accept(this);
        context.cancel(cause);
    }

    private final class AbortAwareListener
            extends ForwardingServerCallListener.SimpleForwardingServerCallListener<Q> {

        private AbortAwareListener(ServerCall.Listener<Q> handler) {
            super(handler);
        }

        @Override
        public void onMessage(Q message) {
            if (!aborted) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!aborted) {
                super.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!aborted) {
                super.onReady();
            }
        }

        @Override
        public void onCancel() {
            finish(null);
            if (!aborted) {
                super.onCancel();
            }
        }

        @Override
        public void onComplete() {
            finish(null);
            if (!aborted) {
                super.onComplete();
            }
        }
    }
}
