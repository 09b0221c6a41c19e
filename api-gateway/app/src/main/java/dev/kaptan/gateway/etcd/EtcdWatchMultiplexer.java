package dev.kaptan.gateway.etcd;

import dev.kaptan.api.engine.storage.KeyValueStore.Listener;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.etcd.api.WatchCancelRequest;
import dev.kaptan.etcd.api.WatchGrpc;
import dev.kaptan.etcd.api.WatchProgressRequest;
import dev.kaptan.etcd.api.WatchRequest;
import dev.kaptan.etcd.api.WatchResponse;
import dev.kaptan.helpers.time.Backoff;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Multiplexes all watches of a store on one gRPC stream. If the connection is lost, the stream is
 * reopened and each watch resumes after its last delivered revision, so listeners see only a delay.
 * Only a compaction or a restore in the meantime ends a watch.
 */
final class EtcdWatchMultiplexer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EtcdWatchMultiplexer.class);

    /** etcd's watch ID for responses that apply to the whole stream. */
    private static final long WHOLE_STREAM = -1;

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(50);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    /**
     * The header that makes a watch stream fail if its etcd member has no leader (etcd's {@code
     * WithRequireLeader}). Without it, the stream would silently deliver no events.
     */
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final WatchGrpc.WatchStub stub;
    private final ReconnectingChannel reconnection;
    private final Executor executor;
    private final LostHistoryDetector history;

    /** This and the following fields are guarded by {@code this}. */
    private final Set<EtcdWatch> watches = new LinkedHashSet<>();

    private @Nullable StreamSession current;
    private boolean progressRequested;
    private boolean closed;

    EtcdWatchMultiplexer(
            ReconnectingChannel reconnection, LostHistoryDetector history, Executor executor) {
        this.history = history;
        var headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        this.reconnection = reconnection;
        this.executor = executor;
        stub =
                WatchGrpc.newStub(reconnection.channel())
                        .withWaitForReady()
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns the action that cancels the watch. */
    synchronized Runnable watch(String prefix, long startRevision, Listener listener) {
        var watch = new EtcdWatch(prefix, startRevision, listener);
        watches.add(watch);
        if (current == null) {
            connect();
        } else {
            current.create(watch);
        }
        return () -> cancel(watch);
    }

    synchronized void requestProgress() {
        if (current != null && current.alive) {
            current.requestProgress();
        } else {
            progressRequested = true;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        watches.clear();
        if (current != null) {
            current.end();
        }
    }

    private synchronized void cancel(EtcdWatch watch) {
        watch.cancelled = true;
        watches.remove(watch);
        if (current != null) {
            current.cancel(watch);
        }
    }

    private void failAll(StoreException cause) {
        List<EtcdWatch> all;
        synchronized (this) {
            all = List.copyOf(watches);
            all.forEach(this::cancel);
        }
        all.forEach(watch -> watch.fail(cause));
    }

    private synchronized void connect() {
        if (closed) {
            return;
        }
        var streamSession = new StreamSession();
        current = streamSession;
        streamSession.requests = stub.watch(streamSession);
        watches.forEach(streamSession::create);
        if (progressRequested) {
            requestProgress();
        }
    }

    private void onStreamLost(StreamSession streamSession, @Nullable Throwable cause) {
        synchronized (this) {
            streamSession.alive = false;
            if (closed || streamSession != current) {
                return;
            }
        }
        log.debug("The watch stream to the store ended, reopening it", cause);
        executor.execute(() -> {
            try {
                Thread.sleep(streamSession.nextBackoff());
                connect();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** One watch stream, until it disconnects. gRPC calls it from one thread at a time. */
    private final class StreamSession implements StreamObserver<WatchResponse> {
        private final Map<Long, EtcdWatch> byId = new HashMap<>();

        /**
         * Watches that are requested but not yet confirmed. etcd confirms them in request order.
         */
        private final Queue<EtcdWatch> unconfirmed = new ArrayDeque<>();

        private final Duration pause;

        /** How long the progress request in flight may take; null if there is none. */
        private @Nullable Duration progressTimeout;

        private long progressSentAt;
        private boolean responded;
        private boolean verified;
        private boolean alive = true;
        private @Nullable StreamObserver<WatchRequest> requests;

        StreamSession() {
            pause = current == null ? INITIAL_BACKOFF : current.nextBackoff();
        }

        private Duration nextBackoff() {
            return responded ? INITIAL_BACKOFF : Backoff.doubled(pause, MAX_BACKOFF);
        }

        /**
         * Keeps one request in flight, because each response goes to every watch, and would delay a
         * stream that is behind even more. etcd drops a request while a watch catches up, so one
         * without a response is repeated, with backoff.
         */
        void requestProgress() {
            long now = System.nanoTime();
            if (progressTimeout != null && now - progressSentAt < progressTimeout.toNanos()) {
                progressRequested = true;
                return;
            }
            progressTimeout =
                    progressTimeout == null
                            ? INITIAL_BACKOFF
                            : Backoff.doubled(progressTimeout, MAX_BACKOFF);
            progressSentAt = now;
            progressRequested = false;
            send(
                    WatchRequest.newBuilder()
                            .setProgressRequest(WatchProgressRequest.getDefaultInstance()));
        }

        void create(EtcdWatch watch) {
            if (alive) {
                unconfirmed.add(watch);
                send(WatchRequest.newBuilder().setCreateRequest(watch.request()));
            }
        }

        void cancel(EtcdWatch watch) {
            byId.entrySet().stream()
                    .filter(entry -> entry.getValue() == watch)
                    .findFirst()
                    .ifPresent(entry -> cancel(entry.getKey()));
        }

        private void cancel(long id) {
            byId.remove(id);
            send(
                    WatchRequest.newBuilder()
                            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id)));
        }

        void send(WatchRequest.Builder request) {
            if (alive && requests != null) {
                requests.onNext(request.build());
            }
        }

        void end() {
            if (alive && requests != null) {
                alive = false;
                requests.onCompleted();
            }
        }

        @Override
        public void onNext(WatchResponse response) {
            if (!verified) {
                verifyHistory();
            }
            history.record(response);
            for (var recipient : recipients(response)) {
                if (!recipient.deliver(response)) {
                    remove(recipient, response.getWatchId());
                }
            }
        }

        private void verifyHistory() {
            try {
                if (history.hasLostNewestEvent()) {
                    log.error(
                            "The store has lost writes, as after a restore. All clients must list"
                                    + " again");
                    failAll(StoreException.compacted(0, null));
                }
                verified = true;
            } catch (StoreException unavailable) {
                failAll(unavailable);
            }
        }

        private List<EtcdWatch> recipients(WatchResponse response) {
            synchronized (EtcdWatchMultiplexer.this) {
                responded = true;
                if (response.getCreated()) {
                    return confirm(response);
                }
                if (response.getWatchId() == WHOLE_STREAM) {
                    progressTimeout = null;
                    if (progressRequested) {
                        requestProgress();
                    }
                    return new ArrayList<>(byId.values());
                }
                var watch = byId.get(response.getWatchId());
                return watch == null ? List.of() : List.of(watch);
            }
        }

        private List<EtcdWatch> confirm(WatchResponse response) {
            var watch = unconfirmed.remove();
            byId.put(response.getWatchId(), watch);
            if (watch.cancelled) {
                cancel(response.getWatchId());
                return List.of();
            }
            if (!response.getCanceled() && watch.isAheadOf(response)) {
                cancel(response.getWatchId());
                return List.of(watch);
            }
            return response.getCanceled() ? List.of(watch) : List.of();
        }

        private void remove(EtcdWatch watch, long id) {
            synchronized (EtcdWatchMultiplexer.this) {
                byId.remove(id);
                watches.remove(watch);
            }
        }

        @Override
        public void onError(Throwable cause) {
            reconnection.onFailure(cause);
            onStreamLost(this, cause);
        }

        @Override
        public void onCompleted() {
            onStreamLost(this, null);
        }
    }
}
