package dev.kaptan.network.http;

import dev.kaptan.service.http.ConnectionBudget;

import io.netty.channel.Channel;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the proxy's sockets and HTTP/2 streams, because the API server may need the same process's
 * file descriptors and heap. As the budget runs out, idle clients go first, and then the busy Pods
 * get no more connections. Thread-safe.
 */
final class ChannelBudget {

    /** About three times what an idle channel takes. */
    private static final int HEAP_BYTES_EACH = 16 * 1024;

    /** The number of requests in flight above which a Pod counts as busy. */
    private static final int BUSY = 16;

    /** The budget that all proxies of this process share. */
    static final ChannelBudget PROCESS =
            new ChannelBudget(
                    Math.min(
                            ConnectionBudget.fileLimit() / 4 * 3,
                            Runtime.getRuntime().maxMemory() / HEAP_BYTES_EACH));

    private final long limit;
    private final AtomicLong open = new AtomicLong();
    private final AtomicLong flows = new AtomicLong();

    ChannelBudget(long limit) {
        this.limit = limit;
    }

    /** Counts a channel until it closes. */
    void track(Channel channel) {
        open.incrementAndGet();
        ProxyChannels.whenDone(channel.closeFuture(), open::decrementAndGet);
    }

    /** Counts the socket of a UDP flow until it closes. */
    void trackFlow(Channel socket) {
        track(socket);
        flows.incrementAndGet();
        ProxyChannels.whenDone(socket.closeFuture(), flows::decrementAndGet);
    }

    /** A datagram is enough to open a flow, so all flows together get only a quarter. */
    boolean admitsFlow() {
        return flows.get() < limit / 4;
    }

    /** Returns whether idle clients must make room for new ones. */
    boolean isTight() {
        return open.get() > limit / 4 * 3;
    }

    /** Returns whether the proxy may open another connection or stream to a Pod. */
    boolean admits(BackendEndpoint endpoint) {
        return open.get() < (endpoint.activeRequests().get() > BUSY ? limit / 8 * 7 : limit);
    }

    boolean isExceeded() {
        return open.get() > limit;
    }
}
