package dev.kaptan.service.proxy;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads an HTTP body of known length. */
final class FixedLengthBodyInputStream extends FilterInputStream {

    private long remaining;

    FixedLengthBodyInputStream(InputStream in, long length) {
        super(in);
        remaining = length;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (remaining == 0) {
            return -1;
        }
        int read = super.read(into, offset, (int) Math.min(remaining, length));
        if (read < 0) {
            throw new EOFException("the body ended " + remaining + " bytes early");
        }
        remaining -= read;
        return read;
    }
}
