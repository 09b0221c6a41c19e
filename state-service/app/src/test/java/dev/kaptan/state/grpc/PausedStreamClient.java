package dev.kaptan.state.grpc;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A gRPC client that reads no responses until the test tells it to. */
final class PausedStreamClient<Q, A> implements ClientResponseObserver<Q, A> {

    private final AtomicInteger responses = new AtomicInteger();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private ClientCallStreamObserver<Q> requests;

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> stream) {
        requests = stream;
        stream.disableAutoRequestWithInitial(0);
    }

    void send(Q request) {
        requests.onNext(request);
    }

    void halfClose() {
        requests.onCompleted();
    }

    void startReading() {
        requests.request(Integer.MAX_VALUE);
    }

    int responseCount() {
        return responses.get();
    }

    /** Returns a future that completes or fails when the server ends the call. */
    CompletableFuture<Void> end() {
        return end;
    }

    @Override
    public void onNext(A response) {
        responses.incrementAndGet();
    }

    @Override
    public void onError(Throwable cause) {
        end.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {
        end.complete(null);
    }
}
