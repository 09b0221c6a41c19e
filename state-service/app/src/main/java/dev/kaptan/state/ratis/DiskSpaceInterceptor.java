package dev.kaptan.state.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Makes a follower reject entries and snapshots that do not fit on its disk. After one failed
 * write, Ratis' log would accept nothing until the process restarts.
 *
 * <p>Rejected entries are removed from their request, which turns it into a heartbeat and so
 * prevents a new election. The reply reports where the follower's log ends, and the leader retries
 * from there (Raft section 5.3). Unwritten entries are never acknowledged.
 */
final class DiskSpaceInterceptor implements InvocationHandler {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceInterceptor.class);

    /**
     * How long a rejection is delayed, to slow the leader's retries. Must stay below the leader's 3
     * s reply timeout.
     */
    private static final long PAUSE_MILLIS = 2_000;

    private final RaftServer server;
    private final AppendEntriesSequencer sequencer;
    private final DiskSpaceGuard space;
    private final Consumer<RaftPeerId> onRejected;
    private final AtomicLong inFlightBytes = new AtomicLong();
    private final AtomicBoolean rejecting = new AtomicBoolean();

    private DiskSpaceInterceptor(
            RaftServer server, DiskSpaceGuard space, Consumer<RaftPeerId> onRejected) {
        this.server = server;
        this.sequencer = new AppendEntriesSequencer(server);
        this.space = space;
        this.onRejected = onRejected;
    }

    /**
     * Returns a proxy that checks disk space before it passes requests to the server.
     *
     * @param onRejected called with the leader's ID for each rejected request; must not block
     */
    static RaftServer wrap(
            RaftServer server, DiskSpaceGuard space, Consumer<RaftPeerId> onRejected) {
        return (RaftServer)
                Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(),
                        new Class<?>[] {RaftServer.class},
                        new DiskSpaceInterceptor(server, space, onRejected));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
            throws Throwable {
        if (arguments != null && method.getName().equals("appendEntriesAsync")) {
            return append((AppendEntriesRequestProto) arguments[0]);
        }
        if (arguments != null && method.getName().equals("installSnapshot")) {
            requireSpace((InstallSnapshotRequestProto) arguments[0]);
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
            throws IOException {
        if (request.getEntriesCount() == 0) {
            return sequencer.append(request);
        }
        long bytes = request.getSerializedSize();
        CompletableFuture<AppendEntriesReplyProto> response = null;
        try {
            if (fits(inFlightBytes.addAndGet(bytes), bytes)) {
                response = sequencer.append(request);
            }
        } finally {
            if (response == null) {
                inFlightBytes.addAndGet(-bytes);
            }
        }
        return response == null
                ? reject(request)
                : response.whenComplete((reply, failure) -> inFlightBytes.addAndGet(-bytes));
    }

    private CompletableFuture<AppendEntriesReplyProto> reject(AppendEntriesRequestProto request) {
        onRejected.accept(RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
        return sequencer
                .append(request.toBuilder().clearEntries().build())
                .thenApplyAsync(
                        DiskSpaceInterceptor::toRejectionReply,
                        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * Returns whether the in-flight entries fit on the disk. Requires twice their size, because log
     * files may be only half full.
     */
    private boolean fits(long all, long these) throws IOException {
        boolean fits = space.hasSpaceFor(2 * all);
        if (fits && rejecting.getAndSet(false)) {
            LOG.info("disk space is available for the leader's entries again");
        } else if (!fits && all == these && !rejecting.getAndSet(true)) {
            LOG.error("this disk has no space for the leader's entries; free up disk space");
        }
        return fits;
    }

    /** Turns a heartbeat reply into a rejection of the entries that did not fit on the disk. */
    private static AppendEntriesReplyProto toRejectionReply(AppendEntriesReplyProto response) {
        var changed = response.toBuilder().setIsHearbeat(false);
        return response.getResult() == AppendResult.SUCCESS
                ? changed.setResult(AppendResult.INCONSISTENCY).build()
                : changed.build();
    }

    private void requireSpace(InstallSnapshotRequestProto request) throws IOException {
        var chunk = request.getSnapshotChunk();
        long bytes =
                chunk.getRequestIndex() == 0 ? chunk.getTotalSize() : request.getSerializedSize();
        if (!space.hasSpaceFor(bytes)) {
            throw new IOException("this disk has no space for a snapshot of " + bytes + " bytes");
        }
    }
}
