package dev.kaptan.service.httpclient;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads an HTTP body of known length. */
final class FixedLengthBodyInputStream extends InputStream {
    private final InputStream in;

    private long remaining;

    FixedLengthBodyInputStream(InputStream in, long length) {
        this.in = in;
        remaining = length;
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
            return -1;
        }
        int read = in.read(into, offset, (int) Math.min(remaining, length));
        if (read < 0) {
            throw new EOFException("the body ended " + remaining + " bytes early");
        }
        remaining -= read;
        return read;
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
