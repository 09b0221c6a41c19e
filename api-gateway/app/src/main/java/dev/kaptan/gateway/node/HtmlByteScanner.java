package dev.kaptan.gateway.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.IntPredicate;

/**
 * The bytes of a page on their way from a server to a client. The client has all that was passed
 * before the next read waits for the server.
 */
final class HtmlByteScanner {

    static final int END = -1;

    private static final int BUFFER_BYTES = 16 * 1024;

    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream passed = new ByteArrayOutputStream();
    private int position;
    private int limit;

    HtmlByteScanner(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /** The next byte, or {@link #END}. */
    int peek() throws IOException {
        while (position == limit) {
            flush();
            position = 0;
            limit = in.read(buffer);
        }
        return limit < 0 ? END : buffer[position] & 0xff;
    }

    /** Passes the next byte on if it is this one, in any case. */
    boolean pass(char lowerCase) throws IOException {
        if (Character.toLowerCase(peek()) != lowerCase) {
            return false;
        }
        passed.write(buffer[position++]);
        return true;
    }

    void passWhile(IntPredicate wanted) throws IOException {
        while (peek() != END && wanted.test(peek())) {
            passed.write(buffer[position++]);
        }
    }

    /** Takes up to {@code most} bytes out of the page, a character for each. */
    String take(IntPredicate wanted, int most) throws IOException {
        var text = new StringBuilder();
        while (text.length() < most && peek() != END && wanted.test(peek())) {
            text.append((char) (buffer[position++] & 0xff));
        }
        return text.toString();
    }

    /** Puts bytes into the page, one for each character. */
    void put(String text) {
        passed.writeBytes(text.getBytes(ISO_8859_1));
    }

    void flush() throws IOException {
        if (passed.size() > 0) {
            passed.writeTo(out);
            passed.reset();
            out.flush();
        }
    }
}
