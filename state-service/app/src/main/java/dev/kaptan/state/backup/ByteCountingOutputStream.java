package dev.kaptan.state.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** An output stream that counts the bytes written. */
final class ByteCountingOutputStream extends FilterOutputStream {

    private long count;

    ByteCountingOutputStream(OutputStream target) {
        super(target);
    }

    long count() {
        return count;
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
        count++;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        count += length;
    }
}
