package dev.kaptan.state.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives a follower's Ratis one unbroken sequence of entries at a time. A request that continues the
 * one before it is handed over at once. Any other waits until all earlier ones are answered.
 *
 * <p>Ratis 3.3 takes a request for a repetition if it begins at the same index as one that is being
 * written. It acknowledges that request without writing it, also where it has more entries or those
 * of another term. Leaders send such requests whenever they go back in the log.
 */
final class AppendEntriesSequencer {

    private final RaftServerAsynchronousProtocol server;

    /** The last entry of the latest request; guarded by {@code this}, as are the next two. */
    private TermIndexProto end = TermIndexProto.getDefaultInstance();

    /** Ends when Ratis has the latest request. Never fails. */
    private CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

    /** Ends when all requests so far have their answers. Never fails. */
    private CompletableFuture<?> answered = handedOver;

    AppendEntriesSequencer(RaftServerAsynchronousProtocol server) {
        this.server = server;
    }

    /** Does not wait for other requests; heartbeats are answered beside them. */
    synchronized CompletableFuture<AppendEntriesReplyProto> append(
            AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0) {
            return handOver(answered.isDone() ? request : withoutCommit(request));
        }
        var turn = request.getPreviousLog().equals(end) ? handedOver : answered;
        var done = new CompletableFuture<Void>();
        end = TermIndex.valueOf(request.getEntriesList().getLast()).toProto();
        answered = CompletableFuture.allOf(answered, done);
        var handed = turn.thenApply(_ -> handOver(request));
        handedOver = handed;
        return handed.thenCompose(Function.identity())
                .whenComplete((reply, failure) -> done.complete(null));
    }

    /**
     * A heartbeat commits up to the entry that it names. Ratis also accepts an entry that only
     * waits to be written, while the log may still have that of an earlier leader at its index.
     */
    private static AppendEntriesRequestProto withoutCommit(AppendEntriesRequestProto heartbeat) {
        return heartbeat.toBuilder().clearPreviousLog().build();
    }

    /**
     * A request commits no further than the entries that it shows to be the leader's (Raft figure
     * 2). Where it names no previous entry, Ratis 3.3 counts as if it named that at index 0. It
     * then commits one entry too many.
     */
    private static AppendEntriesRequestProto withinItsEntries(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        long last =
                request.getEntriesCount() == 0
                        ? RaftLog.INVALID_LOG_INDEX
                        : request.getEntriesList().getLast().getIndex();
        return request.toBuilder()
                .setLeaderCommit(Math.min(request.getLeaderCommit(), last))
                .build();
    }

    private CompletableFuture<AppendEntriesReplyProto> handOver(AppendEntriesRequestProto request) {
        try {
            return server.appendEntriesAsync(withinItsEntries(request));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
