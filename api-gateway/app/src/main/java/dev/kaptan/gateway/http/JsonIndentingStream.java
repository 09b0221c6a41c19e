package dev.kaptan.gateway.http;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Indents compact JSON on its way to a person, as Go's {@code json.Indent} does with two spaces. It
 * never holds the document.
 */
final class JsonIndentingStream extends FilterOutputStream {

    private static final int BUFFER_BYTES = 16 * 1024;

    private int depth;
    private boolean inText;
    private boolean escaped;

    /** After an opening bracket: an empty object or list stays on its line. */
    private boolean opened;

    JsonIndentingStream(OutputStream out) {
        super(new java.io.BufferedOutputStream(out, BUFFER_BYTES));
    }

    @Override
    public void write(int next) throws IOException {
        if (inText) {
            out.write(next);
            inText = escaped || next != '"';
            escaped = !escaped && next == '\\';
            return;
        }
        boolean closes = next == '}' || next == ']';
        if (closes) {
            depth--;
        }
        if (opened != closes) {
            line();
        }
        opened = false;
        out.write(next);
        switch (next) {
            case '"' -> inText = true;
            case '{', '[' -> {
                depth++;
                opened = true;
            }
            case ',' -> line();
            case ':' -> out.write(' ');
            default -> {}
        }
    }

    private void line() throws IOException {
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
