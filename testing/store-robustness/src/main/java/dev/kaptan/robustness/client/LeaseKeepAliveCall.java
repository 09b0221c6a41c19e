package dev.kaptan.robustness.client;

import dev.kaptan.etcd.api.LeaseGrpc;
import dev.kaptan.etcd.api.LeaseKeepAliveRequest;
import dev.kaptan.etcd.api.LeaseKeepAliveResponse;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.ModelResponse;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Renews a lease once, on its own stream. */
final class LeaseKeepAliveCall implements StreamObserver<LeaseKeepAliveResponse> {

    private final CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();

    private LeaseKeepAliveCall() {}

    static CallOutcome once(ManagedChannel channel, long lease, long millis) {
        var reply = new LeaseKeepAliveCall();
        var stream =
                LeaseGrpc.newStub(channel)
                        .withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
                        .leaseKeepAlive(reply);
        stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        stream.onCompleted();
        try {
            return reply.outcome.get(millis + 1_000, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new CallOutcome.Unknown("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            return new CallOutcome.Unknown(e.toString());
        }
    }

    @Override
    public void onNext(LeaseKeepAliveResponse reply) {
        outcome.complete(
                MemberClient.succeeded(
                        reply.getHeader().getRevision(),
                        new ModelResponse.LeaseKeptAlive(reply.getTTL())));
    }

    @Override
    public void onError(Throwable cause) {
        outcome.complete(ResponseDecoder.failure(Status.fromThrowable(cause)));
    }

    @Override
    public void onCompleted() {
        outcome.complete(new CallOutcome.Unknown("the stream ended without a reply"));
    }
}
