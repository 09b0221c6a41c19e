package dev.kaptan.robustness.client;

import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchGrpc;
import dev.kaptan.etcd.api.WatchProgressRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession.EventFilter;
import dev.kaptan.robustness.model.KeySpan;

import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** One watch on its own stream. Messages are timestamped on arrival. */
public final class ClientWatchStream
        implements ClientResponseObserver<WatchRequest, WatchResponse>, AutoCloseable {

    private final BlockingQueue<WatchDelivery> deliveries = new LinkedBlockingQueue<>();
    private final LongSupplier clock;
    private final ClientCallStreamObserver<WatchRequest> requests;
    private volatile boolean ended;

    public ClientWatchStream(MemberClient client, LongSupplier clock, WatchOptions watchOptions) {
        this.clock = clock;
        requests =
                (ClientCallStreamObserver<WatchRequest>)
                        WatchGrpc.newStub(client.channel()).watch(this);
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(create(watchOptions)).build());
    }

    /** Returns the next message, or null if none arrives in time. */
    public @Nullable WatchDelivery poll(long millis) throws InterruptedException {
        return deliveries.poll(millis, TimeUnit.MILLISECONDS);
    }

    /** Returns whether the stream has ended and all its messages were consumed. */
    public boolean hasEnded() {
        return ended && deliveries.isEmpty();
    }

    public void requestProgress() {
        var progress = WatchProgressRequest.getDefaultInstance();
        requests.onNext(WatchRequest.newBuilder().setProgressRequest(progress).build());
    }

    @Override
    public void close() {
        requests.cancel("the watcher is closing", null);
    }

    private static WatchCreateRequest create(WatchOptions watchOptions) {
        var message =
                WatchCreateRequest.newBuilder()
                        .setKey(RequestEncoder.bytes(watchOptions.span().key()))
                        .setRangeEnd(RequestEncoder.bytes(watchOptions.span().end()))
                        .setStartRevision(watchOptions.start())
                        .setPrevKv(watchOptions.previous())
                        .setProgressNotify(true);
        return switch (watchOptions.filter()) {
            case NONE -> message.build();
            case NO_PUT -> message.addFilters(WatchCreateRequest.FilterType.NOPUT).build();
            case NO_DELETE -> message.addFilters(WatchCreateRequest.FilterType.NODELETE).build();
        };
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {}

    @Override
    public void onNext(WatchResponse message) {
        deliveries.add(ResponseDecoder.delivery(message, clock.getAsLong()));
    }

    @Override
    public void onError(Throwable cause) {
        ended = true;
    }

    @Override
    public void onCompleted() {
        ended = true;
    }

    /** The options of a watch. A {@code start} of 0 watches from the current revision. */
    public record WatchOptions(KeySpan span, long start, EventFilter filter, boolean previous) {}
}
