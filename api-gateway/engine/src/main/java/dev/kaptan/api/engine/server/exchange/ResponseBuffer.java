package dev.kaptan.api.engine.server.exchange;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects small writes to a response body. An idle stream holds no buffer. */
public final class ResponseBuffer extends OutputStream {

    private static final int STREAM_BYTES = 32 * 1024;
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
    private static final byte[] EMPTY = {};

    private final Exchange exchange;
    private byte[] bytes = EMPTY;
    private int size;
    private long expected;
    private boolean committed;
    private boolean closed;

    ResponseBuffer(Exchange exchange) {
        this.exchange = exchange;
    }

    void expect(long length) {
        expected = length;
    }

    /** Returns whether the status and the headers have been sent. */
    public boolean isCommitted() {
        return committed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Removes and returns the bytes that have not been sent. */
    public ByteBuffer drain() {
        var rest = ByteBuffer.wrap(bytes, 0, size);
        bytes = EMPTY;
        size = 0;
        return rest;
    }

    @Override
    public void write(int next) throws IOException {
        reserve(1);
        bytes[size++] = (byte) next;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int part = reserve(length - done);
            System.arraycopy(source, offset + done, bytes, size, part);
            size += part;
            done += part;
        }
    }

    /** Returns for how many of the wanted bytes there is space, at least one. */
    private int reserve(int wanted) throws IOException {
        if (closed) {
            throw new IOException("the response is complete");
        }
        if (wanted > bytes.length - size) {
            int limit = exchange.isStreaming() ? STREAM_BYTES : MAX_ARRAY_BYTES;
            if (size == limit) {
                send(ByteBuffer.wrap(bytes), false);
                size = 0;
            } else if (bytes.length < limit) {
                // One more byte, because a line break follows each watch event.
                long capacity = expected >= size + wanted ? expected : 2L * size + wanted + 1;
                bytes = Arrays.copyOf(bytes, (int) Math.min(capacity, limit));
            }
        }
        return Math.min(wanted, bytes.length - size);
    }

    @Override
    public void flush() throws IOException {
        if (!closed && exchange.isStreaming() && (size > 0 || !committed)) {
            send(drain(), false);
        }
    }

    /** Ends the response, and blocks until the client has received it. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            send(drain(), true);
        }
    }

    private void send(ByteBuffer part, boolean last) throws IOException {
        committed = true;
        exchange.send(part, last);
    }
}
