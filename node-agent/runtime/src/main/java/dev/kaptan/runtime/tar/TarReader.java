package dev.kaptan.runtime.tar;

import dev.kaptan.runtime.tar.TarEntry.Kind;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads a tar archive entry by entry. Supports what image builders write: POSIX ustar with pax
 * headers (POSIX.1-2001), and GNU long names and large numbers.
 */
public final class TarReader {
    private static final int BLOCK = 512;

    /**
     * The limit for names and attributes; a larger header is corrupt or an attempt to exhaust
     * memory.
     */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private final InputStream in;
    private long remaining;
    private long padding;

    public TarReader(InputStream in) {
        this.in = in;
    }

    /**
     * Returns the next entry, or null at the end; unread content of the previous entry is skipped.
     */
    public @Nullable TarEntry next() throws IOException {
        var extended = new HashMap<String, String>();
        while (true) {
            in.skipNBytes(remaining + padding);
            remaining = 0;
            padding = 0;
            byte[] header = in.readNBytes(BLOCK);
            if (header.length == 0 || isEmpty(header)) {
                return null;
            }
            check(header);
            open(number(header, 124, 12));
            switch (header[156]) {
                case 'x' -> {
                    extended.clear(); // the last header wins, as in engines
                    readRecords(extended);
                }
                case 'g' -> {} // a global header, which is irrelevant here
                case 'L' -> extended.put("path", text(longText()));
                case 'K' -> extended.put("linkpath", text(longText()));
                default -> {
                    return entry(header, extended);
                }
            }
        }
    }

    private void open(long size) {
        remaining = size;
        padding = (BLOCK - size % BLOCK) % BLOCK;
    }

    /** Returns the content of the current entry. */
    public InputStream content() {
        return new InputStream() {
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
                    throw new EOFException("the archive ends within a file");
                }
                remaining -= count;
                return count;
            }
        };
    }

    private static boolean isEmpty(byte[] header) {
        for (byte each : header) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    /** The checksum treats its own field as spaces. */
    private static void check(byte[] header) throws IOException {
        long sum = 0;
        for (int i = 0; i < header.length; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        if (header.length < BLOCK || !hasChecksum(header, sum)) {
            throw new IOException("not a tar archive, or a corrupt one");
        }
    }

    private static boolean hasChecksum(byte[] header, long sum) {
        try {
            return number(header, 148, 8) == sum;
        } catch (IOException noNumber) {
            return false;
        }
    }

    private byte[] longText() throws IOException {
        if (remaining > MAX_HEADER_BYTES) {
            throw new IOException("a header of the archive has " + remaining + " bytes");
        }
        byte[] bytes = in.readNBytes((int) remaining);
        if (bytes.length < remaining) {
            throw new EOFException("the archive ends within a header");
        }
        remaining = 0;
        return bytes;
    }

    /**
     * Parses records of the form {@code LENGTH KEY=VALUE\n}; the length covers the whole record.
     */
    private void readRecords(Map<String, String> extended) throws IOException {
        byte[] bytes = longText();
        int start = 0;
        while (start < bytes.length) {
            int blank = start;
            while (blank < bytes.length && bytes[blank] != ' ') {
                blank++;
            }
            int end = start + (int) decimal(text(bytes, start, blank - start));
            if (end <= blank || end > bytes.length) {
                throw new IOException("a header of the archive is corrupt");
            }
            var record = text(bytes, blank + 1, end - blank - 2).split("=", 2);
            extended.put(record[0], record.length < 2 ? "" : record[1]);
            start = end;
        }
    }

    private TarEntry entry(byte[] header, Map<String, String> extended) throws IOException {
        if (header[156] == 'S' || extended.containsKey("GNU.sparse.major")) {
            throw new IOException("the archive has sparse files, which are not supported");
        }
        if (extended.containsKey("size")) {
            open(decimal(extended.get("size")));
        }
        var name = extended.getOrDefault("path", name(header));
        return new TarEntry(
                name,
                kind(header[156], name),
                extended.getOrDefault("linkpath", text(header, 157, 100)),
                remaining,
                (int) number(header, 100, 8),
                (int) value(extended, "uid", number(header, 108, 8)),
                (int) value(extended, "gid", number(header, 116, 8)),
                number(header, 136, 12));
    }

    private static long value(Map<String, String> extended, String key, long otherwise)
            throws IOException {
        var text = extended.get(key);
        return text == null ? otherwise : decimal(text);
    }

    private static long decimal(@Nullable String text) throws IOException {
        try {
            long number = Long.parseLong(String.valueOf(text));
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // handled like a negative number
        }
        throw new IOException("the archive has the invalid number " + text);
    }

    /** Old archives mark directories only by a trailing slash. */
    private static Kind kind(byte type, String name) {
        return switch (type) {
            case '0', 0, '7' -> name.endsWith("/") ? Kind.DIRECTORY : Kind.FILE;
            case '1' -> Kind.HARD_LINK;
            case '2' -> Kind.SYMBOLIC_LINK;
            case '5' -> Kind.DIRECTORY;
            default -> Kind.OTHER;
        };
    }

    /** POSIX splits long names in two; GNU stores other data in the prefix field. */
    private static String name(byte[] header) {
        var name = text(header, 0, 100);
        var prefix = header[262] == 0 && header[257] == 'u' ? text(header, 345, 155) : "";
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }

    private static String text(byte[] bytes) {
        return text(bytes, 0, bytes.length);
    }

    /** Reads text up to the first NUL byte. */
    private static String text(byte[] bytes, int offset, int length) {
        int end = offset;
        while (end < offset + length && end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, offset, end - offset, StandardCharsets.UTF_8);
    }

    /** Parses octal digits or, if the first bit is set, a binary number. */
    private static long number(byte[] header, int offset, int length) throws IOException {
        if ((header[offset] & 0x80) != 0) {
            long value = header[offset] & 0x7f;
            for (int i = 1; i < length; i++) {
                value = value << 8 | header[offset + i] & 0xff;
            }
            if (value < 0) {
                throw new IOException("the archive has a negative number");
            }
            return value;
        }
        var digits = text(header, offset, length).strip();
        try {
            return digits.isEmpty() ? 0 : Long.parseLong(digits, 8);
        } catch (NumberFormatException e) {
            throw new IOException("the archive has the invalid number " + digits, e);
        }
    }
}
