package dev.kaptan.state.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A gRPC stream that handles requests one at a time. It reads the next request only when the client
 * can accept a response, so a client that never reads cannot exhaust the heap.
 *
 * <p>Handlers may block, so they run outside the connection's thread.
 */
final class RequestResponseStream<Q, A> implements StreamObserver<Q> {

    private final ServerCallStreamObserver<A> client;
    private final Executor executor;
    private final Function<Q, A> handler;

    /**
     * The number of requests in progress, plus one until the client half-closes. The stream
     * completes at zero.
     */
    private final AtomicInteger open = new AtomicInteger(1);

    /** True after a response is sent, until the next request is asked for. */
    private final AtomicBoolean idle = new AtomicBoolean();

    RequestResponseStream(StreamObserver<A> client, Executor executor, Function<Q, A> handler) {
        this.client = (ServerCallStreamObserver<A>) client;
        this.executor = executor;
        this.handler = handler;
        this.client.disableAutoRequest();
        this.client.setOnReadyHandler(this::requestNext);
        // Without a cancel handler, sending the next response to a disconnected client would throw.
        this.client.setOnCancelHandler(() -> {});
        this.client.request(1);
    }

    @Override
    public void onNext(Q request) {
        open.incrementAndGet();
        executor.execute(() -> respond(request));
    }

    @Override
    public void onError(Throwable cause) {
        // The client disconnected; there is nothing to clean up.
    }

    @Override
    public void onCompleted() {
        end();
    }

    private void respond(Q request) {
        A response;
        try {
            response = handler.apply(request);
        } catch (RuntimeException e) {
            client.onError(GrpcErrorMapper.toStatus(e));
            return;
        }
        client.onNext(response);
        idle.set(true);
        requestNext();
        end();
    }

    /** Requests the next message if the previous response has been sent and the client is ready. */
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
