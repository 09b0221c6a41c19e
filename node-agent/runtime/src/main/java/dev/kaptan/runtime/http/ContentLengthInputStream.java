package dev.kaptan.runtime.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a body with a known Content-Length; ending early is an error. */
final class ContentLengthInputStream extends FilterInputStream {

    private long remaining;

    ContentLengthInputStream(InputStream in, long length) {
        super(in);
        this.remaining = length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (remaining == 0) {
            return -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw new EOFException(
                    "the engine closed the connection " + remaining + " bytes early");
        }
        remaining -= count;
        return count;
    }
}
