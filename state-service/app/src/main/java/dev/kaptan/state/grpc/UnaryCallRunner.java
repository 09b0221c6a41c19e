package dev.kaptan.state.grpc;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs unary calls: inline if they do not block, otherwise on their own thread. */
record UnaryCallRunner(Executor executor) {

    <T> void respondBlocking(StreamObserver<T> client, Supplier<T> work) {
        executor.execute(Context.current().wrap(() -> respond(client, work)));
    }

    /** Runs work that sends its own response. An exception it throws becomes the error response. */
    void run(StreamObserver<?> client, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            client.onError(GrpcErrorMapper.toStatus(e));
        }
    }

    /** Runs non-blocking work and responds when its future completes. */
    <T> void respondAsync(StreamObserver<T> client, Supplier<CompletableFuture<T>> work) {
        run(
                client,
                () ->
                        work.get()
                                .whenComplete((response, failure) -> {
                                    if (failure == null) {
                                        client.onNext(response);
                                        client.onCompleted();
                                    } else {
                                        client.onError(GrpcErrorMapper.toStatus(failure));
                                    }
                                }));
    }

    <T> void respond(StreamObserver<T> client, Supplier<T> work) {
        T response;
        try {
            response = work.get();
        } catch (RuntimeException e) {
            client.onError(GrpcErrorMapper.toStatus(e));
            return;
        }
        client.onNext(response);
        client.onCompleted();
    }
}
