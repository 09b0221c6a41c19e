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
 * Reads a tar archive entry by entry: POSIX ustar with pax headers (POSIX.1-2001) and GNU's long
 * names and large numbers, which is what programs write that make images.
 */
public final class TarReader {
    private static final int BLOCK = 512;

    /** Names and attributes; a header that says more is broken, or wants to exhaust the memory. */
    private static final int LONGEST_HEADER = 1 << 20;

    private final InputStream in;
    private long left;
    private long padding;

    public TarReader(InputStream in) {
        this.in = in;
    }

    /** The next entry, or null at the end; what was not read of the last one is skipped. */
    public @Nullable TarEntry next() throws IOException {
        var extended = new HashMap<String, String>();
        while (true) {
            in.skipNBytes(left + padding);
            left = 0;
            padding = 0;
            byte[] header = in.readNBytes(BLOCK);
            if (header.length == 0 || isEmpty(header)) {
                return null;
            }
            check(header);
            open(number(header, 124, 12));
            switch (header[156]) {
                case 'x' -> {
                    extended.clear(); // the last one counts, as for engines
                    readRecords(extended);
                }
                case 'g' -> {} // of the whole archive: nothing that matters here
                case 'L' -> extended.put("path", text(longText()));
                case 'K' -> extended.put("linkpath", text(longText()));
                default -> {
                    return entry(header, extended);
                }
            }
        }
    }

    private void open(long size) {
        left = size;
        padding = (BLOCK - size % BLOCK) % BLOCK;
    }

    /** The content of the entry that came last. */
    public InputStream content() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (left == 0) {
                    return -1;
                }
                int count = in.read(bytes, offset, (int) Math.min(length, left));
                if (count < 0) {
                    throw new EOFException("the archive ends within a file");
                }
                left -= count;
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

    /** The sum counts its own field as blanks. */
    private static void check(byte[] header) throws IOException {
        long sum = 0;
        for (int i = 0; i < header.length; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        if (header.length < BLOCK || !isSum(header, sum)) {
            throw new IOException("this is no tar archive, or a broken one");
        }
    }

    private static boolean isSum(byte[] header, long sum) {
        try {
            return number(header, 148, 8) == sum;
        } catch (IOException noNumber) {
            return false;
        }
    }

    private byte[] longText() throws IOException {
        if (left > LONGEST_HEADER) {
            throw new IOException("a header of the archive has " + left + " bytes");
        }
        byte[] bytes = in.readNBytes((int) left);
        if (bytes.length < left) {
            throw new EOFException("the archive ends within a header");
        }
        left = 0;
        return bytes;
    }

    /** Records of the form {@code LENGTH KEY=VALUE\n}; the length counts all of it. */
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
                throw new IOException("a header of the archive is broken");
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
                left,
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
            // as a negative one
        }
        throw new IOException("the archive has the number " + text);
    }

    /** Old archives mark directories by a slash at the end alone. */
    private static Kind kind(byte type, String name) {
        return switch (type) {
            case '0', 0, '7' -> name.endsWith("/") ? Kind.DIRECTORY : Kind.FILE;
            case '1' -> Kind.HARD_LINK;
            case '2' -> Kind.SYMBOLIC_LINK;
            case '5' -> Kind.DIRECTORY;
            default -> Kind.OTHER;
        };
    }

    /** POSIX splits long names in two; GNU keeps other things in the first part's place. */
    private static String name(byte[] header) {
        var name = text(header, 0, 100);
        var prefix = header[262] == 0 && header[257] == 'u' ? text(header, 345, 155) : "";
        return prefix.isEmpty() ? name : prefix + "/" + name;
    }

    private static String text(byte[] bytes) {
        return text(bytes, 0, bytes.length);
    }

    /** Up to the first zero. */
    private static String text(byte[] bytes, int offset, int length) {
        int end = offset;
        while (end < offset + length && end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return new String(bytes, offset, end - offset, StandardCharsets.UTF_8);
    }

    /** Octal digits, or, with the first bit set, a binary number. */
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
            throw new IOException("the archive has the number " + digits, e);
        }
    }
}
