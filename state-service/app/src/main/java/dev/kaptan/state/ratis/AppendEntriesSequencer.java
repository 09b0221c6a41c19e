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
 * Passes a follower's AppendEntries requests to Ratis one contiguous sequence at a time. A request
 * that continues the previous one is passed on immediately. Any other waits until all earlier
 * requests have completed.
 *
 * <p>Ratis 3.3 treats a request as a duplicate if it starts at the same index as one that is being
 * written. It acknowledges that request without writing it, even if it has more entries or entries
 * of another term. Leaders send such requests whenever they go back in the log.
 */
final class AppendEntriesSequencer {

    private final RaftServerAsynchronousProtocol server;

    /**
     * The last entry of the latest request. This and the next two fields are guarded by {@code
     * this}.
     */
    private TermIndexProto end = TermIndexProto.getDefaultInstance();

    /** Completes when the latest request has been passed to Ratis. Never fails. */
    private CompletableFuture<?> dispatched = CompletableFuture.completedFuture(null);

    /** Completes when all requests so far have been replied to. Never fails. */
    private CompletableFuture<?> completed = dispatched;

    AppendEntriesSequencer(RaftServerAsynchronousProtocol server) {
        this.server = server;
    }

    /**
     * Passes a request to Ratis in order, without blocking. Heartbeats are passed on immediately.
     */
    synchronized CompletableFuture<AppendEntriesReplyProto> append(
            AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0) {
            return dispatch(completed.isDone() ? request : withoutCommit(request));
        }
        var predecessor = request.getPreviousLog().equals(end) ? dispatched : completed;
        var done = new CompletableFuture<Void>();
        end = TermIndex.valueOf(request.getEntriesList().getLast()).toProto();
        completed = CompletableFuture.allOf(completed, done);
        var handed = predecessor.thenApply(_ -> dispatch(request));
        dispatched = handed;
        return handed.thenCompose(Function.identity())
                .whenComplete((reply, failure) -> done.complete(null));
    }

    /**
     * Strips the previous-entry reference so that the heartbeat commits nothing. While entries are
     * being written, Ratis could otherwise commit an earlier leader's entry at that index.
     */
    private static AppendEntriesRequestProto withoutCommit(AppendEntriesRequestProto heartbeat) {
        return heartbeat.toBuilder().clearPreviousLog().build();
    }

    /**
     * Limits the commit index to the entries that the request proves to be the leader's (Raft
     * figure 2). If a request has no previous entry, Ratis 3.3 assumes index 0 and commits one
     * entry too many.
     */
    private static AppendEntriesRequestProto capLeaderCommit(AppendEntriesRequestProto request) {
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

    private CompletableFuture<AppendEntriesReplyProto> dispatch(AppendEntriesRequestProto request) {
        try {
            return server.appendEntriesAsync(capLeaderCommit(request));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
