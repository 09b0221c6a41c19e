package dev.kaptan.api.engine.server.exchange;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Pretty-prints compact JSON while streaming it, like Go's {@code json.Indent} with two spaces. It
 * never buffers the whole document.
 */
final class JsonIndentingStream extends FilterOutputStream {

    private static final int BUFFER_BYTES = 16 * 1024;

    /** A {@code BufferedOutputStream} would take its lock for each byte. */
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private int buffered;
    private int depth;
    private boolean inString;
    private boolean escaped;

    /** Set after an opening bracket, so that an empty object or list stays on one line. */
    private boolean opened;

    JsonIndentingStream(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int next) throws IOException {
        if (inString) {
            put(next);
            inString = escaped || next != '"';
            escaped = !escaped && next == '\\';
            return;
        }
        boolean closes = next == '}' || next == ']';
        if (closes) {
            depth--;
        }
        if (opened != closes) {
            newLine();
        }
        opened = false;
        put(next);
        switch (next) {
            case '"' -> inString = true;
            case '{', '[' -> {
                depth++;
                opened = true;
            }
            case ',' -> newLine();
            case ':' -> put(' ');
            default -> {}
        }
    }

    private void newLine() throws IOException {
        put('\n');
        for (int i = 0; i < depth; i++) {
            put(' ');
            put(' ');
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    private void put(int next) throws IOException {
        if (buffered == buffer.length) {
            drain();
        }
        buffer[buffered++] = (byte) next;
    }

    private void drain() throws IOException {
        out.write(buffer, 0, buffered);
        buffered = 0;
    }

    @Override
    public void flush() throws IOException {
        drain();
        out.flush();
    }
}
