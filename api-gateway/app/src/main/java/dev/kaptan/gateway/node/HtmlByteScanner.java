package dev.kaptan.gateway.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.IntPredicate;

/**
 * Scans the bytes of an HTML page while copying them from a server to a client. Output is flushed
 * before each blocking read.
 */
final class HtmlByteScanner {

    static final int END = -1;

    private static final int BUFFER_BYTES = 16 * 1024;

    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private int position;
    private int limit;

    HtmlByteScanner(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /** Returns the next byte, or {@link #END}. */
    int peek() throws IOException {
        while (position == limit) {
            flush();
            position = 0;
            limit = in.read(buffer);
        }
        return limit < 0 ? END : buffer[position] & 0xff;
    }

    /** Copies the next byte to the output if it is the given character, ignoring case. */
    boolean pass(char lowerCase) throws IOException {
        if (Character.toLowerCase(peek()) != lowerCase) {
            return false;
        }
        pending.write(buffer[position++]);
        return true;
    }

    void passWhile(IntPredicate predicate) throws IOException {
        while (peek() != END && predicate.test(peek())) {
            pending.write(buffer[position++]);
        }
    }

    /**
     * Consumes up to {@code max} matching bytes without copying them to the output, and returns
     * them as Latin-1 text.
     */
    String take(IntPredicate predicate, int max) throws IOException {
        var text = new StringBuilder();
        while (text.length() < max && peek() != END && predicate.test(peek())) {
            text.append((char) (buffer[position++] & 0xff));
        }
        return text.toString();
    }

    /** Writes text to the output, one byte per character. */
    void put(String text) {
        pending.writeBytes(text.getBytes(ISO_8859_1));
    }

    void flush() throws IOException {
        if (pending.size() > 0) {
            pending.writeTo(out);
            pending.reset();
            out.flush();
        }
    }
}
