package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;

/** Sends the engine's documents and watches to clients. */
public final class ResponseSender {

    /** Responses below this size skip the memory budget; the concurrency limit bounds them. */
    private static final int COUNTED_FROM_BYTES = 16 * 1024;

    private static final int RETRY_AFTER_SECONDS = 1;

    private final LongRunningTracker longRunning;
    private final FairShareLimiter memory;
    private final boolean compressesWatchLists;

    /**
     * @param memory the budget in bytes for all responses until they are written
     */
    public ResponseSender(
            LongRunningTracker longRunning, FairShareLimiter memory, boolean compressesWatchLists) {
        this.compressesWatchLists = compressesWatchLists;
        this.longRunning = longRunning;
        this.memory = memory;
    }

    /**
     * Writes a response, or fails with 429 if the memory budget for responses is used up. The
     * budget is needed because a response stays in memory until a slow client has read it.
     */
    public void send(ApiResponse.Document document, Exchange exchange) throws IOException {
        exchange.audit().recordResponse(document);
        long bytes = document.content().memory();
        if (bytes < COUNTED_FROM_BYTES) {
            DocumentResponseWriter.write(document, exchange);
            return;
        }
        String user = exchange.user().name();
        if (!memory.tryAcquire(user, bytes)) {
            throw ApiException.tooManyRequests(
                    "Responses in progress are using too much memory, please try again later or"
                            + " request fewer objects at a time.",
                    RETRY_AFTER_SECONDS);
        }
        try {
            DocumentResponseWriter.write(document, exchange);
        } finally {
            memory.release(user, bytes);
        }
    }

    /** Streams a watch. Without WebSocket, it blocks until the watch ends. */
    public void send(ApiResponse.Watch watch, Exchange exchange) throws IOException {
        if (WebSocketProtocols.isUpgradeRequest(exchange)) {
            sendOverWebSocket(watch, exchange);
            return;
        }
        var running = longRunning.begin(exchange.context().info());
        try (var disconnect = exchange.onDisconnect(Thread.currentThread()::interrupt)) {
            HttpWatchWriter.write(watch, exchange, shouldCompress(exchange));
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the client disconnected or the server is stopping");
        } finally {
            running.end();
            // Clear the interrupt, because the thread goes on to serve other requests of the
            // connection.
            Thread.interrupted();
        }
    }

    /** As upstream, only a watch that replaces a list is compressed. */
    private boolean shouldCompress(Exchange exchange) {
        var query = exchange.context().query();
        return compressesWatchLists
                && query.flag("sendInitialEvents")
                && query.flag("allowWatchBookmarks")
                && DocumentResponseWriter.acceptsGzip(exchange);
    }

    private void sendOverWebSocket(ApiResponse.Watch watch, Exchange exchange) {
        var protocol = WebSocketProtocols.offered(exchange).stream().findFirst().orElse(null);
        var frames = watch.frames();
        frames.establish();
        var running = longRunning.begin(exchange.context().info());
        exchange.upgradeToWebSocket(
                protocol,
                client -> frames.copyTo(new MessageSink(client, watch.text())),
                () -> {
                    frames.release();
                    running.end();
                });
    }

    private record MessageSink(WebSocketWriter.Messages client, boolean text)
            implements ApiResponse.Frames.Sink {

        @Override
        public void frame(byte[] event) throws IOException {
            client.send(ByteBuffer.wrap(event), text);
        }

        @Override
        public void flush() {}
    }
}
