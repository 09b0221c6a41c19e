package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Watch;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;

/**
 * Streams a watch over plain HTTP in a chunked response. Each event is one line or, for binary
 * encodings, a four-byte length followed by the event. The headers are sent only once the watch is
 * established, so the watch sees every write that the client makes after receiving them.
 */
final class HttpWatchWriter {

    private HttpWatchWriter() {}

    static void write(Watch watch, Exchange exchange, boolean gzip)
            throws IOException, InterruptedException {
        exchange.setStatus(HttpURLConnection.HTTP_OK);
        exchange.setContentType(watch.contentType());
        exchange.onWatch(watch.frames());
        if (!gzip) {
            copy(watch, exchange.out());
            return;
        }
        exchange.setHeader("Content-Encoding", "gzip");
        exchange.addHeader("Vary", "Accept-Encoding");
        try (var out = new WatchGzipStream(exchange.out())) {
            copy(watch, out);
            out.finish();
        }
    }

    private static void copy(Watch watch, OutputStream out)
            throws IOException, InterruptedException {
        watch.frames()
                .copyTo(watch.text() ? new LineDelimitedSink(out) : new LengthPrefixedSink(out));
    }

    private record LineDelimitedSink(OutputStream out) implements Frames.Sink {
        @Override
        public void frame(byte[] event) throws IOException {
            out.write(event);
            out.write('\n');
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }

    private record LengthPrefixedSink(OutputStream out) implements Frames.Sink {
        @Override
        public void frame(byte[] event) throws IOException {
            out.write(ByteBuffer.allocate(Integer.BYTES).putInt(event.length).array());
            out.write(event);
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }
}
