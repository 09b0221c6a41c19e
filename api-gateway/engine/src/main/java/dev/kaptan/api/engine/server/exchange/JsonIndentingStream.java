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

    private int depth;
    private boolean inString;
    private boolean escaped;

    /** Set after an opening bracket, so that an empty object or list stays on one line. */
    private boolean opened;

    JsonIndentingStream(OutputStream out) {
        super(new java.io.BufferedOutputStream(out, BUFFER_BYTES));
    }

    @Override
    public void write(int next) throws IOException {
        if (inString) {
            out.write(next);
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
        out.write(next);
        switch (next) {
            case '"' -> inString = true;
            case '{', '[' -> {
                depth++;
                opened = true;
            }
            case ',' -> newLine();
            case ':' -> out.write(' ');
            default -> {}
        }
    }

    private void newLine() throws IOException {
        out.write('\n');
        for (int i = 0; i < depth; i++) {
            out.write(' ');
            out.write(' ');
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }
}
