package dev.kaptan.service.httpclient;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Decodes a chunked body (RFC 9112 section 7.1). A read returns as soon as any data is available.
 */
final class ChunkedBodyInputStream extends InputStream {
    private final InputStream in;

    private static final int END = -1;
    private static final int MAX_TRAILER_BYTES = 32 * 1024;

    /**
     * The bytes remaining in the current chunk: 0 between chunks, {@link #END} after the last one.
     */
    private long remaining;

    private boolean first = true;

    ChunkedBodyInputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (remaining == 0) {
            remaining = nextSize();
        }
        if (remaining == END) {
            return -1;
        }
        int read = in.read(into, offset, (int) Math.min(remaining, length));
        if (read < 0) {
            throw new EOFException("the body ended within a chunk");
        }
        remaining -= read;
        return read;
    }

    private long nextSize() throws IOException {
        if (!first && !line().isEmpty()) {
            throw new IOException("a chunk is longer than announced");
        }
        first = false;
        var size = line();
        int extension = size.indexOf(';');
        try {
            long parsed =
                    Http1Response.parseLength(
                            extension < 0 ? size.strip() : size.substring(0, extension).strip(),
                            16);
            if (parsed == 0) {
                skipTrailers();
                return END;
            }
            return parsed;
        } catch (NumberFormatException e) {
            throw new IOException("invalid chunk size: '" + size + "'", e);
        }
    }

    /** Skips the trailers, leaving the connection at the start of the next response. */
    private void skipTrailers() throws IOException {
        int length = 0;
        for (int left = MAX_TRAILER_BYTES; left > 0; left--) {
            int c = in.read();
            if (c < 0 || (c == '\n' && length == 0)) {
                return;
            }
            length = c == '\n' ? 0 : c == '\r' ? length : length + 1;
        }
        throw new IOException("the trailers are too large");
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("the body ended within a chunk's size");
            }
            if (line.length() > 100) {
                throw new IOException("a chunk's size is too long");
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    @Override
    public int available() throws IOException {
        return (int) Math.min(Math.max(remaining, 0), in.available());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
