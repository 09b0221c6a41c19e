package dev.kaptan.network.http;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/** Counts a request body, and holds its parts until a connection to a Pod takes them. */
final class RequestBody {

    private final Queue<HttpContent> waiting = new ArrayDeque<>(1);
    private List<SideRequest> mirrors = List.of();
    private long bytes;
    private long limit = ForwardOptions.UNLIMITED;

    /** Gives a mirror each part as the Pod takes it. */
    void copyTo(SideRequest mirror) {
        mirrors = Stream.concat(mirrors.stream(), Stream.of(mirror)).toList();
    }

    void limitTo(long maxBytes) {
        limit = maxBytes;
    }

    void add(HttpContent part) {
        bytes += part.content().readableBytes();
        if (part instanceof LastHttpContent last) {
            ProxyHeaders.forwardTrailers(last.trailingHeaders());
        }
        waiting.add(part);
    }

    boolean isTooLarge() {
        return bytes > limit;
    }

    /** Returns the next part, which the caller must release, or null if none is waiting. */
    @Nullable HttpContent poll() {
        var part = waiting.poll();
        for (int i = 0; part != null && i < mirrors.size(); i++) {
            mirrors.get(i).offer(part);
        }
        return part;
    }

    void discard() {
        waiting.forEach(HttpContent::release);
        waiting.clear();
        mirrors.forEach(SideRequest::onExchangeEnd);
    }
}
