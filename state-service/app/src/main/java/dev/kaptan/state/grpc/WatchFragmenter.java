package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.Event;

import java.util.ArrayList;
import java.util.List;

/** Splits watch events into responses that fit a client's default message size limit. */
final class WatchFragmenter {

    /** The maximum fragment size: the request size limit plus gRPC overhead, as in etcd. */
    static final int MAX_FRAGMENT_BYTES = KvService.MAX_REQUEST_BYTES + 512 * 1024;

    private WatchFragmenter() {}

    /** Splits events into fragments. An oversized event gets a fragment of its own. */
    static List<List<Event>> split(List<Event> events) {
        var pieces = new ArrayList<List<Event>>();
        int begin = 0;
        long bytes = 0;
        for (int i = 0; i < events.size(); i++) {
            int size = events.get(i).getSerializedSize();
            if (i > begin && bytes + size >= MAX_FRAGMENT_BYTES) {
                pieces.add(events.subList(begin, i));
                begin = i;
                bytes = 0;
            }
            bytes += size;
        }
        pieces.add(events.subList(begin, events.size()));
        return pieces;
    }
}
