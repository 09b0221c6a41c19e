package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.WatchCreateRequest;

import io.grpc.Context;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Validates a request to create a watch and returns etcd's message if it is rejected. */
record WatchCreateValidator(CallAuthorizer authorizer, Context call) {

    /** The message from etcd's {@code storage/mvcc/watcher.go}. */
    private static final String EMPTY_RANGE = "mvcc: watcher range is empty";

    private static final String DUPLICATE_ID =
            "mvcc: duplicate watch ID provided on the WatchStream";

    /** Returns the reason for rejecting the watch, or null if it is allowed. */
    @Nullable String rejectionReason(WatchCreateRequest request, WatchSpec spec, Set<Long> taken) {
        if (request.getStartRevision() < 0) {
            return EtcdError.COMPACTED.text();
        }
        var denied = permissionError(spec);
        if (denied != null) {
            return denied;
        }
        if (spec.range().isEmpty()) {
            return EMPTY_RANGE;
        }
        return taken.contains(request.getWatchId()) && request.getWatchId() != 0
                ? DUPLICATE_ID
                : null;
    }

    private @Nullable String permissionError(WatchSpec spec) {
        try {
            var range = spec.range();
            call.run(() ->
                    authorizer.permissionChecker().checkRead(range.start(), range.rangeEnd()));
            return null;
        } catch (RuntimeException e) {
            return String.valueOf(GrpcErrorMapper.toStatus(e).getStatus().getDescription());
        }
    }
}
