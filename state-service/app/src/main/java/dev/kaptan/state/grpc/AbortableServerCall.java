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
 * A call that other threads can end at any time. Its handler immediately sees a cancelled call,
 * even if a client that does not read learns of the end much later.
 */
final class AbortableServerCall<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {

    private final ReentrantLock sending = new ReentrantLock();
    private final Context.CancellableContext context = Context.current().withCancellation();
    private final Consumer<AbortableServerCall<Q, A>> onEnd;

    /** True once the call has ended, for whatever reason; guarded by {@link #sending}. */
    private boolean closed;

    /** True if the call was ended from outside its handler. */
    private volatile boolean ended;

    private ServerCall.Listener<Q> handler = new ServerCall.Listener<>() {};

    /**
     * @param onEnd runs when the call has ended; may run more than once
     */
    AbortableServerCall(ServerCall<Q, A> call, Consumer<AbortableServerCall<Q, A>> onEnd) {
        super(call);
        this.onEnd = onEnd;
    }

    /** To be called first, and once. */
    ServerCall.Listener<Q> start(Metadata headers, ServerCallHandler<Q, A> next) {
        handler = Contexts.interceptCall(context, this, headers, next);
        return new AbortAwareListener(handler);
    }

    /** Ends the call with this status for the client; the handler sees a client that has gone. */
    void end(Status status) {
        sending.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            ended = true;
            super.close(status, new Metadata());
        } finally {
            sending.unlock();
        }
        over(status.asException());
        handler.onCancel();
    }

    @Override
    public void sendHeaders(Metadata headers) {
        unlessEnded(() -> super.sendHeaders(headers));
    }

    @Override
    public void sendMessage(A message) {
        unlessEnded(() -> super.sendMessage(message));
    }

    @Override
    public void close(Status status, Metadata trailers) {
        unlessEnded(() -> {
            closed = true;
            super.close(status, trailers);
        });
    }

    @Override
    public boolean isCancelled() {
        return ended || super.isCancelled();
    }

    private void unlessEnded(Runnable step) {
        sending.lock();
        try {
            if (!ended) {
                step.run();
            }
        } finally {
            sending.unlock();
        }
    }

    private void over(@Nullable Throwable cause) {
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
            if (!ended) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!ended) {
                super.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!ended) {
                super.onReady();
            }
        }

        @Override
        public void onCancel() {
            over(null);
            if (!ended) {
                super.onCancel();
            }
        }

        @Override
        public void onComplete() {
            over(null);
            if (!ended) {
                super.onComplete();
            }
        }
    }
}
