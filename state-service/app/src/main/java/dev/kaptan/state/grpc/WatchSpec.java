package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.state.mvcc.KeyEvent;
import dev.kaptan.state.mvcc.KeyRange;

import java.util.List;

/**
 * The options of a watch request.
 *
 * @param startRevision the first revision to deliver, or 0 for the next one
 * @param fragments whether a large revision may be split across several responses
 */
record WatchSpec(
        KeyRange range,
        long startRevision,
        boolean previous,
        boolean progress,
        boolean puts,
        boolean deletes,
        boolean fragments) {

    private static final byte[] FIRST_KEY = {0};

    static WatchSpec of(WatchCreateRequest request) {
        var key = request.getKey().isEmpty() ? FIRST_KEY : request.getKey().toByteArray();
        List<WatchCreateRequest.FilterType> filters = request.getFiltersList();
        return new WatchSpec(
                KeyRange.of(key, request.getRangeEnd().toByteArray()),
                Math.max(0, request.getStartRevision()),
                request.getPrevKv(),
                request.getProgressNotify(),
                !filters.contains(WatchCreateRequest.FilterType.NOPUT),
                !filters.contains(WatchCreateRequest.FilterType.NODELETE),
                request.getFragment());
    }

    boolean matches(KeyEvent event) {
        return (event instanceof KeyEvent.Put ? puts : deletes)
                && range.contains(event.entry().key());
    }
}
