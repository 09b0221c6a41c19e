package dev.kaptan.benchmarks.etcd;

import com.google.protobuf.ByteString;

import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;

import io.grpc.stub.StreamObserver;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Measures how long one write takes to reach many watchers, each on its own stream. */
final class EtcdWatchFanOutMeasurement implements AutoCloseable {

    private static final ByteString KEY = ByteString.copyFromUtf8("/benchmark-watched/key");
    private static final int TIMEOUT_SECONDS = 60;

    private final EtcdChannels channels;
    private final int watchers;
    private final Semaphore received = new Semaphore(0);
    private final List<StreamObserver<WatchRequest>> streams = new ArrayList<>();

    private EtcdWatchFanOutMeasurement(EtcdChannels channels, int watchers) {
        this.channels = channels;
        this.watchers = watchers;
    }

    static EtcdWatchFanOutMeasurement open(EtcdChannels channels, int watchers)
            throws InterruptedException {
        var fanOut = new EtcdWatchFanOutMeasurement(channels, watchers);
        for (int i = 0; i < watchers; i++) {
            fanOut.streams.add(fanOut.watch(i));
        }
        fanOut.awaitAll();
        return fanOut;
    }

    /** Sends writes one at a time and measures how long each takes to reach all watchers. */
    ClosedLoopLoad.LoadResult run(Duration time) throws InterruptedException {
        return ClosedLoopLoad.during(
                time,
                1,
                (client, number) -> {
                    channels.kv(number).put(StoreOperations.putOf(KEY));
                    awaitAll();
                });
    }

    private void awaitAll() throws InterruptedException {
        if (!received.tryAcquire(watchers, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("a watcher received no event for a minute");
        }
    }

    private StreamObserver<WatchRequest> watch(int number) {
        var stream = channels.watch(number).watch(new EventCounter());
        stream.onNext(
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                        .build());
        return stream;
    }

    @Override
    public void close() {
        streams.forEach(StreamObserver::onCompleted);
    }

    private final class EventCounter implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            received.release(response.getCreated() ? 1 : response.getEventsCount());
        }

        @Override
        public void onError(Throwable closed) {}

        @Override
        public void onCompleted() {}
    }
}
