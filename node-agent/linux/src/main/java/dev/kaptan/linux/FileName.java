package dev.kaptan.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A name or a path as the kernel has it, which need not be text in any charset.
 *
 * @param bytes has one character for each byte
 */
public record FileName(String bytes) {

    /** Beside a descriptor, it stands for that descriptor's own file. */
    public static final FileName SELF = new FileName("");

    /** Returns the bytes of a path, which stays relative if it is. */
    public static FileName of(Path path) {
        var text = path.toString();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7f) {
                return fromUri(path);
            }
        }
        return new FileName(text);
    }

    /** The text of a path has lost the bytes that are invalid in the JVM's charset. */
    private static FileName fromUri(Path path) {
        var escaped = Path.of("/").resolve(path).toUri().getRawPath().replace("+", "%2B");
        int end = escaped.length() - (escaped.endsWith("/") ? 1 : 0);
        return new FileName(
                URLDecoder.decode(escaped.substring(path.isAbsolute() ? 0 : 1, end), ISO_8859_1));
    }

    /** Returns it as a string of C. */
    byte[] terminated() {
        return Arrays.copyOf(bytes.getBytes(ISO_8859_1), bytes.length() + 1);
    }

    @Override
    public String toString() {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }
}
