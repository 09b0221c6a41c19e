package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.LogSink.LogStream;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Decodes Docker's multiplexed streams (Engine API, "Attach to a container"): each frame has an
 * eight-byte header whose first byte is the stream and whose last four are the length. With a
 * terminal there is one stream and no headers.
 */
final class DockerStreamDemultiplexer {

    private static final int HEADER_BYTES = 8;
    private static final int CHUNK_BYTES = 32 * 1024;

    private DockerStreamDemultiplexer() {}

    static void copy(InputStream in, boolean tty, LogSink sink) throws IOException {
        if (tty) {
            copyRaw(in, sink);
            return;
        }
        for (byte[] header = in.readNBytes(HEADER_BYTES);
                header.length > 0;
                header = in.readNBytes(HEADER_BYTES)) {
            if (header.length < HEADER_BYTES) {
                throw new EOFException(
                        "the engine closed the stream in the middle of a frame header");
            }
            copyPayload(
                    in, length(header), header[0] == 1 ? LogStream.STDOUT : LogStream.STDERR, sink);
        }
    }

    private static void copyRaw(InputStream in, LogSink sink) throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            sink.write(Arrays.copyOf(buffer, count), LogStream.STDOUT);
        }
    }

    private static void copyPayload(InputStream in, long length, LogStream stream, LogSink sink)
            throws IOException {
        for (long left = length; left > 0; ) {
            byte[] chunk = in.readNBytes((int) Math.min(left, CHUNK_BYTES));
            if (chunk.length == 0) {
                throw new EOFException("the engine closed the stream in the middle of a frame");
            }
            sink.write(chunk, stream);
            left -= chunk.length;
        }
    }

    private static long length(byte[] header) {
        return (header[4] & 0xffL) << 24
                | (header[5] & 0xff) << 16
                | (header[6] & 0xff) << 8
                | (header[7] & 0xff);
    }
}
