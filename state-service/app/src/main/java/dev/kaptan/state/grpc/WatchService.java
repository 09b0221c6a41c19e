package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.WatchGrpc;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.watch.WatchHub;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** etcd's Watch service. */
final class WatchService extends WatchGrpc.WatchImplBase {

    private final StateStore store;
    private final WatchHub hub;
    private final CallAuthorizer authorizer;
    private final ResponseHeaderFactory headers;
    private final Executor executor;
    private final LongAdder events = new LongAdder();
    private final Set<ServerWatchStream> streams = ConcurrentHashMap.newKeySet();

    WatchService(
            StateStore store,
            WatchHub hub,
            CallAuthorizer authorizer,
            ResponseHeaderFactory headers,
            Executor executor) {
        this.store = store;
        this.hub = hub;
        this.authorizer = authorizer;
        this.headers = headers;
        this.executor = executor;
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
        var gate = new WatchCreateValidator(authorizer, Context.current());
        var call = (ServerCallStreamObserver<WatchResponse>) client;
        var stream =
                new ServerWatchStream(
                        store, hub, gate, headers, executor, call, events, streams::remove);
        streams.add(stream);
        return stream;
    }

    WatchStats traffic() {
        int slow = streams.stream().mapToInt(ServerWatchStream::slowWatches).sum();
        return new WatchStats(streams.size(), slow, events.sum());
    }

    /** Schedules progress notifications on all streams. Called once per progress interval. */
    void reportProgress() {
        streams.forEach(ServerWatchStream::scheduleProgress);
    }
}
