package dev.kaptan.state.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A stream that answers requests one after another. It reads the next request only while the client
 * reads answers, so a client that never reads fills the transport's buffers and nothing else.
 *
 * <p>Answers may block, so they are computed outside the connection's thread.
 */
final class RequestResponseStream<Q, A> implements StreamObserver<Q> {

    private final ServerCallStreamObserver<A> client;
    private final Executor executor;
    private final Function<Q, A> answering;

    /**
     * Counts the open client side and the request in progress; the last to end completes the
     * stream.
     */
    private final AtomicInteger open = new AtomicInteger(1);

    /** True between an answer and the next request. */
    private final AtomicBoolean idle = new AtomicBoolean();

    RequestResponseStream(StreamObserver<A> client, Executor executor, Function<Q, A> answering) {
        this.client = (ServerCallStreamObserver<A>) client;
        this.executor = executor;
        this.answering = answering;
        this.client.disableAutoRequest();
        this.client.setOnReadyHandler(this::requestNext);
        // Without a handler a client that went away would be an exception at the next answer.
        this.client.setOnCancelHandler(() -> {});
        this.client.request(1);
    }

    @Override
    public void onNext(Q request) {
        open.incrementAndGet();
        executor.execute(() -> answer(request));
    }

    @Override
    public void onError(Throwable cause) {
        // The client went away; there is nothing to clean up.
    }

    @Override
    public void onCompleted() {
        end();
    }

    private void answer(Q request) {
        A response;
        try {
            response = answering.apply(request);
        } catch (RuntimeException e) {
            client.onError(GrpcErrorMapper.toStatus(e));
            return;
        }
        client.onNext(response);
        idle.set(true);
        requestNext();
        end();
    }

    /**
     * Runs after an answer and when the client can take more; the later of both requests the next
     * message.
     */
    private void requestNext() {
        if (client.isReady() && idle.compareAndSet(true, false)) {
            client.request(1);
        }
    }

    private void end() {
        if (open.decrementAndGet() == 0) {
            client.onCompleted();
        }
    }
}
