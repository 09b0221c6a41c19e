package dev.kaptan.cluster.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the headers of an untrusted POSIX tar archive, and accepts only what a backup has. Names
 * have one character for each byte. The reader of images cannot do this: it rejects sparse files,
 * and its library is not part of an embedded cluster.
 */
final class TarHeaders {
    static final int BLOCK = 512;
    private static final int MAX_EXTENSION_BYTES = 1 << 20;
    private static final Pattern KEYWORDS =
            Pattern.compile(
                    "(?s)path|linkpath|size|[acm]time|[ug]id|[ug]name|hdrcharset|GNU\\.sparse\\.(major|minor|name|realsize)|SCHILY\\.xattr\\..*");

    /**
     * An entry of the archive.
     *
     * @param type the type flag of ustar
     * @param offset where its content starts in the archive
     */
    record Header(String name, char type, String link, long offset, long size, boolean sparse) {}

    private final RandomAccessFile file;
    private long position;

    TarHeaders(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * Returns the next entry, or null at the end.
     *
     * @throws UserException if the archive is malformed
     */
    @Nullable Header next() throws IOException {
        var block = read(BLOCK);
        if (block.chars().allMatch(each -> each == 0)) {
            return null;
        }
        var extension = Map.<String, String>of();
        if (type(block) == 'x') {
            long size = size(block);
            require(size <= MAX_EXTENSION_BYTES);
            extension = parseExtension(read((int) size));
            block = read(BLOCK);
        }
        var prefix = text(block, 345, 155);
        var name =
                extension.getOrDefault(
                        "path", (prefix.isEmpty() ? "" : prefix + "/") + text(block, 0, 100));
        var size = extension.get("size");
        var header =
                new Header(
                        extension.getOrDefault("GNU.sparse.name", name).replaceFirst("/\\z", ""),
                        type(block),
                        extension.getOrDefault("linkpath", text(block, 157, 100)),
                        position,
                        size == null ? size(block) : Long.parseLong(size),
                        extension.keySet().stream().anyMatch(key -> key.startsWith("GNU.sparse.")));
        require(
                header.type() == '0'
                        ? !name.endsWith("/")
                        : header.size() == 0 && !header.sparse());
        skip(header.size());
        return header;
    }

    private String read(int length) throws IOException {
        file.seek(position);
        skip(length);
        var bytes = new byte[length];
        file.readFully(bytes);
        return new String(bytes, ISO_8859_1);
    }

    private void skip(long length) throws IOException {
        require(length >= 0 && length <= file.length() - position);
        position += Math.ceilDiv(length, BLOCK) * BLOCK;
    }

    private static char type(String block) {
        int sum = (block.substring(0, 148) + " ".repeat(8) + block.substring(156)).chars().sum();
        require(
                block.startsWith("ustar\0", 257)
                        && Integer.parseInt(text(block, 148, 8).strip(), 8) == sum);
        return block.charAt(156);
    }

    private static long size(String block) {
        return block.charAt(124) == 0x80
                ? ByteBuffer.wrap(block.substring(128, 136).getBytes(ISO_8859_1)).getLong()
                : Long.parseLong(text(block, 124, 12).strip(), 8);
    }

    private static String text(String block, int from, int length) {
        var field = block.substring(from, from + length);
        int end = field.indexOf(0);
        return end < 0 ? field : field.substring(0, end);
    }

    /** Each record is {@code LENGTH KEYWORD=VALUE} and a line feed. */
    private static Map<String, String> parseExtension(String records) {
        var values = new HashMap<String, String>();
        for (int at = 0; at < records.length(); ) {
            int space = records.indexOf(' ', at);
            int equals = records.indexOf('=', at);
            require(space > at && equals > space);
            int end = at + Integer.parseInt(records.substring(at, space));
            require(end > equals + 1 && end <= records.length());
            var keyword = records.substring(space + 1, equals);
            require(KEYWORDS.matcher(keyword).matches());
            values.put(keyword, records.substring(equals + 1, end - 1));
            at = end;
        }
        return values;
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new UserException("it is not a valid archive");
        }
    }
}
