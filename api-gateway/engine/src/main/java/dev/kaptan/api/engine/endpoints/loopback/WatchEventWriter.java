package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Writes watch events as lines, or as length-prefixed binary frames. */
public record WatchEventWriter(OutputStream out, boolean text) implements ApiResponse.Frames.Sink {

    @Override
    public void frame(byte[] event) throws IOException {
        if (text) {
            out.write(event);
            out.write('\n');
        } else {
            out.write(ByteBuffer.allocate(Integer.BYTES).putInt(event.length).array());
            out.write(event);
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }
}
