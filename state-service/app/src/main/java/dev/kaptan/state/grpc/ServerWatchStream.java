package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.Event;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.watch.RangeWatch;
import dev.kaptan.state.watch.WatchHub;
import dev.kaptan.state.watch.WatchSubscriber;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Serves the watches of one gRPC stream. All work happens in {@link #processOnce}, which never runs
 * concurrently and sends only while the transport is ready. Events are not buffered, so a slow
 * client costs one history position per watch and delays no other client.
 */
final class ServerWatchStream implements StreamObserver<WatchRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(ServerWatchStream.class);

    /** The watch ID of a progress response that applies to all watches of the stream. */
    private static final long ALL_WATCHES = -1;

    /** The watch ID reported for a rejected watch. */
    private static final long NO_WATCH = -1;

    private final StateStore store;
    private final WatchCreateValidator gate;
    private final ResponseHeaderFactory headers;
    private final Executor executor;
    private final ServerCallStreamObserver<WatchResponse> client;
    private final LongAdder events;
    private final Consumer<ServerWatchStream> onEnd;
    private final WatchSubscriber subscriber;
    private final AtomicInteger pendingSignals = new AtomicInteger();
    private final Queue<WatchRequest> requests = new ConcurrentLinkedQueue<>();
    private volatile boolean halfClosed;
    private volatile boolean closed;
    private volatile boolean progressDue;
    private volatile int slowWatches;

    /** The watches by ID. Only {@link #processOnce} accesses this and the following fields. */
    private final Map<Long, ActiveWatch> byId = new LinkedHashMap<>();

    private final Map<RangeWatch, ActiveWatch> active = new LinkedHashMap<>();
    private final ArrayDeque<ActiveWatch> reading = new ArrayDeque<>();

    /** Watches that have not yet been sent the latest progress notification. */
    private final Set<ActiveWatch> awaitingProgress = new LinkedHashSet<>();

    private long readUpTo;
    private long nextId;
    private int progressRequests;

    ServerWatchStream(
            StateStore store,
            WatchHub hub,
            WatchCreateValidator gate,
            ResponseHeaderFactory headers,
            Executor executor,
            ServerCallStreamObserver<WatchResponse> client,
            LongAdder events,
            Consumer<ServerWatchStream> onEnd) {
        this.events = events;
        this.onEnd = onEnd;
        this.store = store;
        this.gate = gate;
        this.headers = headers;
        this.executor = executor;
        this.client = client;
        this.subscriber = hub.subscribe(this::signal);
        client.disableAutoRequest();
        client.setOnReadyHandler(this::signal);
        client.setOnCancelHandler(this::onDisconnect);
        client.request(1);
    }

    @Override
    public void onNext(WatchRequest request) {
        requests.add(request);
        signal();
    }

    @Override
    public void onError(Throwable cause) {
        onDisconnect();
    }

    @Override
    public void onCompleted() {
        halfClosed = true;
        signal();
    }

    /** Schedules a progress notification for each idle watch that set {@code progress_notify}. */
    void scheduleProgress() {
        progressDue = true;
        signal();
    }

    /** Returns the number of watches with events that the client has not yet read. */
    int slowWatches() {
        return slowWatches;
    }

    private void onDisconnect() {
        closed = true;
        signal();
    }

    private void signal() {
        if (pendingSignals.getAndIncrement() == 0) {
            try {
                executor.execute(this::processLoop);
            } catch (RejectedExecutionException e) {
                LOG.debug("watch stream closed by server shutdown", e);
            }
        }
    }

    private void processLoop() {
        int seen = pendingSignals.get();
        while (seen != 0) {
            try {
                processOnce();
            } catch (RuntimeException e) {
                fail(e);
            }
            seen = pendingSignals.addAndGet(-seen);
        }
    }

    /** Fails the stream so that a connected client does not wait for events indefinitely. */
    private void fail(RuntimeException cause) {
        boolean connected = !closed;
        closed = true;
        finish();
        if (connected) {
            client.onError(GrpcErrorMapper.toStatus(cause));
        }
    }

    private void processOnce() {
        if (closed || halfClosed) {
            finish();
            return;
        }
        if (!tryCatchUp()) {
            return;
        }
        // Catch up with the store's revision before creating watches, so that their responses
        // report an up-to-date revision.
        collectPendingReads();
        handleRequests();
        collectPendingReads();
        while (client.isReady() && !reading.isEmpty()) {
            read(reading.peek());
        }
        slowWatches = reading.size();
        if (reading.isEmpty()) {
            reportProgress();
        }
    }

    /**
     * Waits until this member has caught up after startup, so that watches do not start from stale
     * state. On failure, ends the stream and returns false.
     */
    private boolean tryCatchUp() {
        try {
            store.catchUp();
            return true;
        } catch (ReplicatedLogException e) {
            closed = true;
            client.onError(GrpcErrorMapper.toStatus(e));
            finish();
            return false;
        }
    }

    private void finish() {
        subscriber.close();
        onEnd.accept(this);
        active.clear();
        byId.clear();
        reading.clear();
        awaitingProgress.clear();
        slowWatches = 0;
        if (!closed) {
            closed = true;
            client.onCompleted();
        }
    }

    private void handleRequests() {
        while (client.isReady()) {
            var request = requests.poll();
            if (request == null) {
                return;
            }
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> create(request.getCreateRequest());
                case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> progressRequests++;
                case REQUESTUNION_NOT_SET -> {}
            }
            client.request(1);
        }
    }

    private void create(WatchCreateRequest request) {
        var spec = WatchSpec.of(request);
        var rejection = gate.rejectionReason(request, spec, byId.keySet());
        if (rejection != null) {
            client.onNext(
                    response(NO_WATCH)
                            .setCreated(true)
                            .setCanceled(true)
                            .setCancelReason(rejection)
                            .build());
            return;
        }
        var watch = subscriber.watch(spec.range(), spec.startRevision());
        var created = new ActiveWatch(id(request), watch, spec);
        byId.put(created.id(), created);
        active.put(watch, created);
        client.onNext(response(created.id()).setCreated(true).build());
    }

    private long id(WatchCreateRequest request) {
        if (request.getWatchId() != 0) {
            return request.getWatchId();
        }
        while (byId.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void cancel(long id) {
        var watch = byId.get(id);
        if (watch != null) {
            removeWatch(watch);
            client.onNext(response(id).setCanceled(true).build());
        }
    }

    private void removeWatch(ActiveWatch watch) {
        subscriber.cancel(watch.watch());
        byId.remove(watch.id());
        active.remove(watch.watch());
        reading.remove(watch);
        awaitingProgress.remove(watch);
    }

    private void collectPendingReads() {
        var due = subscriber.take();
        readUpTo = due.upTo();
        for (var item : due.reads()) {
            var watch = active.get(item.watch());
            if (watch != null && watch.startReading(item.from())) {
                reading.add(watch);
            }
        }
    }

    private void read(ActiveWatch watch) {
        MvccStore source = store.local();
        try {
            var due = watch.read(source, readUpTo);
            if (!due.isEmpty()) {
                events.add(due.size());
                send(watch, due);
            }
            if (!watch.isReading()) {
                reading.remove(watch);
            }
        } catch (RequestRejectedException compacted) {
            client.onNext(
                    response(watch.id())
                            .setCanceled(true)
                            .setCompactRevision(source.compactedRevision())
                            .build());
            removeWatch(watch);
        }
    }

    private void send(ActiveWatch watch, List<Event> events) {
        var pieces = watch.spec().fragments() ? WatchFragmenter.split(events) : List.of(events);
        for (int i = 0; i < pieces.size(); i++) {
            client.onNext(
                    response(watch.id())
                            .addAllEvents(pieces.get(i))
                            .setFragment(i < pieces.size() - 1)
                            .build());
        }
    }

    private void reportProgress() {
        for (; progressRequests > 0 && client.isReady(); progressRequests--) {
            client.onNext(response(ALL_WATCHES).build());
        }
        if (progressDue) {
            progressDue = false;
            for (var watch : byId.values()) {
                if (watch.getAndResetQuiet() && watch.spec().progress()) {
                    awaitingProgress.add(watch);
                }
            }
        }
        for (var next = awaitingProgress.iterator(); client.isReady() && next.hasNext(); ) {
            client.onNext(response(next.next().id()).build());
            next.remove();
        }
    }

    private WatchResponse.Builder response(long watchId) {
        return WatchResponse.newBuilder().setHeader(headers.at(readUpTo)).setWatchId(watchId);
    }
}
