package dev.kaptan.cluster.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A backup or an export whose checksum and entries have been checked: a tar archive of a snapshot's
 * directory, followed by its SHA-256 (ADR 111).
 */
public final class SnapshotFile {
    /** The entry with the backup of the store. */
    public static final String STATE = "state";

    /** The entry with the encrypted keys of a backup. */
    public static final String KEYS = "keys.json";

    /** The entry with the container images. */
    public static final String IMAGES = "images.tar";

    /** The directory with the volumes. */
    public static final String NODES = "nodes";

    /** Starts the name of the directory with the deeply nested parts of volumes. */
    public static final String DEEP = "deep-";

    private static final Set<String> FILES = Set.of(SnapshotManifest.FILE, STATE, KEYS, IMAGES);

    /** The directories that Kaptan itself follows. No link may take their place. */
    private static final Pattern STRUCTURE =
            Pattern.compile(
                    "nodes(/[a-z0-9][-a-z0-9.]*(/(volumes|snapshots|empty-dirs)(/[^/]+)?)?)?|deep-[-0-9a-f]+(/\\d{1,9})?");

    private static final Pattern CONTENT =
            Pattern.compile(
                    "(?s)(nodes/[a-z0-9][-a-z0-9.]*/(volumes|snapshots|empty-dirs)/[^/]+|deep-[-0-9a-f]+/\\d{1,9})/.+");

    private static final int HASH_BYTES = 32;
    private static final int MAX_NAME_BYTES = 4095;
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    private final Path path;
    private final Map<String, TarHeaders.Header> files = new HashMap<>();
    private final Set<String> trees = new TreeSet<>();
    private @Nullable SnapshotManifest manifest;

    private SnapshotFile(Path path) {
        this.path = path;
    }

    /** Returns whether the file is an archive, rather than a backup of a store alone. */
    public static boolean isArchive(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        }
        try (var in = Files.newInputStream(file)) {
            var header = new String(in.readNBytes(TarHeaders.BLOCK), US_ASCII);
            return !header.startsWith("KAPTAN") && header.startsWith("ustar", 257);
        }
    }

    /**
     * Reads and checks the whole file, without writing anything.
     *
     * @throws IOException with one line, if it is truncated, foreign, newer or hostile
     */
    public static SnapshotFile open(Path file) throws IOException {
        if (!isArchive(file)) {
            throw notAnExport(file);
        }
        var opened = new SnapshotFile(file);
        try (var content = new RandomAccessFile(file.toFile(), "r")) {
            opened.verifyChecksum(content);
            opened.scan(content);
        } catch (IllegalArgumentException e) {
            throw opened.refusal(e);
        }
        return opened;
    }

    private static IOException notAnExport(Path file) {
        return new IOException(
                file
                        + " is not a file of kaptan snapshot export; if it is a backup, use kaptan"
                        + " restore");
    }

    /** Returns the error for a fault of this file, without any control character that it quotes. */
    public IOException refusal(Exception reason) {
        var text = Objects.requireNonNullElse(reason.getMessage(), "it is malformed");
        return new IOException(
                "cannot use "
                        + path
                        + ": "
                        + text.substring(0, Math.min(text.length(), 300))
                                .replaceAll("\\p{Cc}", "?"),
                reason);
    }

    private void verifyChecksum(RandomAccessFile file) throws IOException {
        var digest = Sha256.digest();
        var buffer = new byte[1 << 16];
        for (long left = file.length() - HASH_BYTES; left > 0; left -= buffer.length) {
            int length = (int) Math.min(left, buffer.length);
            file.readFully(buffer, 0, length);
            digest.update(buffer, 0, length);
        }
        var expected = new byte[HASH_BYTES];
        file.readFully(expected);
        if (!MessageDigest.isEqual(digest.digest(), expected)) {
            throw new IOException(
                    path
                            + " is damaged or truncated, or Kaptan did not write it: its checksum"
                            + " does not match");
        }
    }

    private void scan(RandomAccessFile file) throws IOException {
        var headers = new TarHeaders(file);
        var symlinks = new HashSet<String>();
        for (var entry = headers.next(); entry != null; entry = headers.next()) {
            if (!FILES.contains(entry.name())) {
                checkVolumeEntry(entry, symlinks);
                trees.add(entry.name().split("/", 2)[0]);
            } else if (entry.type() != '0'
                    || entry.sparse()
                    || files.put(entry.name(), entry) != null) {
                throw new UserException("its " + entry.name() + " is not one regular file");
            } else if (entry.name().equals(SnapshotManifest.FILE)) {
                // It is the first entry, so a newer format is reported before its unknown entries.
                try (var in = read(SnapshotManifest.FILE)) {
                    manifest = SnapshotManifest.parse(in.readNBytes(MAX_MANIFEST_BYTES));
                }
            }
        }
        if (!has(STATE)) {
            throw new UserException("it contains no cluster");
        }
    }

    /** A volume's symlinks may point anywhere, because only its containers follow them. */
    private static void checkVolumeEntry(TarHeaders.Header entry, Set<String> symlinks) {
        var name = entry.name();
        boolean content = CONTENT.matcher(name).matches();
        boolean allowed =
                switch (entry.type()) {
                    case '5' -> content || STRUCTURE.matcher(name).matches();
                    case '0', '2' -> content;
                    case '1' ->
                            content
                                    && CONTENT.matcher(entry.link()).matches()
                                    && staysInside(entry.link(), symlinks);
                    default -> false;
                };
        if (!allowed || !staysInside(name, symlinks)) {
            throw new UserException(
                    "it has an entry that leaves its directory or belongs to no volume: " + name);
        }
        if (entry.type() == '2') {
            symlinks.add(name);
        }
    }

    private static boolean staysInside(String name, Set<String> symlinks) {
        if (name.length() > MAX_NAME_BYTES || name.indexOf(0) >= 0) {
            return false;
        }
        int end = -1;
        for (var part : name.split("/", -1)) {
            end += part.length() + 1;
            if (part.isEmpty()
                    || part.equals(".")
                    || part.equals("..")
                    || (!symlinks.isEmpty() && symlinks.contains(name.substring(0, end)))) {
                return false;
            }
        }
        return true;
    }

    /** Returns where the file is. */
    public Path path() {
        return path;
    }

    /** Returns the manifest, or null for a backup of a release that wrote none. */
    public @Nullable SnapshotManifest manifest() {
        return manifest;
    }

    /**
     * Returns the manifest of an export.
     *
     * @throws IOException if this is a backup
     */
    public SnapshotManifest requireExport() throws IOException {
        if (manifest == null || !manifest.exported()) {
            throw notAnExport(path);
        }
        return manifest;
    }

    /** Returns the top-level directories, which hold the volumes. */
    public List<String> trees() {
        return List.copyOf(trees);
    }

    /** Returns whether it has a top-level file. */
    public boolean has(String name) {
        return files.containsKey(name);
    }

    /** Opens a top-level file that it has. */
    public InputStream read(String name) throws IOException {
        var entry = Objects.requireNonNull(files.get(name));
        var channel = FileChannel.open(path).position(entry.offset());
        return new BufferedInputStream(
                new InputStream() {
                    private long left = entry.size();

                    @Override
                    public int read() throws IOException {
                        var one = new byte[1];
                        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
                    }

                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        int count =
                                left == 0
                                        ? -1
                                        : channel.read(
                                                ByteBuffer.wrap(
                                                        buffer,
                                                        offset,
                                                        (int) Math.min(length, left)));
                        left -= Math.max(count, 0);
                        return count;
                    }

                    @Override
                    public void close() throws IOException {
                        channel.close();
                    }
                },
                1 << 16);
    }
}
