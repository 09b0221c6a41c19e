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
 * Orders the AppendEntries requests that a follower passes to Ratis. A request whose entries
 * directly follow those of the previous request is passed on immediately. Any other request waits
 * until all earlier ones have completed.
 *
 * <p>This works around a bug in Ratis 3.3, which treats a request as a duplicate if it starts at
 * the same index as one that is being written. Ratis acknowledges that request without writing it,
 * even if its entries differ. Leaders send such requests when they resend from an earlier index.
 */
final class AppendEntriesSequencer {

    private final RaftServerAsynchronousProtocol server;

    /**
     * The term and index of the latest request's last entry. This and the next two fields are
     * guarded by {@code this}.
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
     * Removes {@code previousLog} from a heartbeat, so that it cannot advance the commit index.
     * Otherwise, while new entries are being written, Ratis could commit an old leader's entry that
     * they are about to replace.
     */
    private static AppendEntriesRequestProto withoutCommit(AppendEntriesRequestProto heartbeat) {
        return heartbeat.toBuilder().clearPreviousLog().build();
    }

    /**
     * Caps {@code leaderCommit} at the request's last entry (Raft figure 2) if the request has no
     * {@code previousLog}. Ratis 3.3 would assume a previous index of 0 and commit one entry too
     * many.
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
