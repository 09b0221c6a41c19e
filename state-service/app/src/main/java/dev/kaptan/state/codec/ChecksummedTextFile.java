package dev.kaptan.state.codec;

import dev.kaptan.helpers.UserException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * A file with one line of text, followed by a line with {@code crc32c} and the text's checksum in
 * eight hex digits.
 */
public final class ChecksummedTextFile {

    private static final String CHECKSUM = "crc32c ";

    private ChecksummedTextFile() {}

    /**
     * Returns the line of text. Accepts files without a checksum, which older versions wrote.
     *
     * @throws IOException if the file cannot be read or is corrupt
     */
    public static String read(Path file) throws IOException {
        // ISO-8859-1 decodes any byte, so a corrupt file can still be read and reported.
        var lines = Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", -1);
        var text =
                new String(lines[0].getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        boolean fromBefore = lines.length == 2 && !text.contains(CHECKSUM);
        boolean checksumMatches = lines.length == 3 && lines[1].equals(checksumLine(text));
        if (text.isBlank()
                || !lines[lines.length - 1].isEmpty()
                || !fromBefore && !checksumMatches) {
            throw new IOException(file + " is damaged: checksum mismatch");
        }
        return text;
    }

    /** Writes the file atomically and syncs it to disk. */
    public static void write(Path file, String text) throws IOException {
        if (text.isBlank() || text.contains("\n")) {
            throw new UserException("not one line: '" + text + "'");
        }
        var unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.writeString(unfinished, text + "\n" + checksumLine(text) + "\n");
        Fsync.sync(unfinished);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        Fsync.sync(file.toAbsolutePath().resolveSibling("."));
    }

    private static String checksumLine(String text) {
        var checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return CHECKSUM + String.format(Locale.ROOT, "%08x", checksum.getValue());
    }
}
