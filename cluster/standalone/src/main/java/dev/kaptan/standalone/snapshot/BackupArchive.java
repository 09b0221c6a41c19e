package dev.kaptan.standalone.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.state.backup.BackupFile;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A temporary snapshot directory that is packed into a {@link SnapshotFile} or unpacked from one.
 * GNU tar is needed only for volumes.
 */
public final class BackupArchive implements AutoCloseable {
    private static final String PREFIX = ".backup-";
    private static final int BLOCK = 512;

    /**
     * The file that names the target of {@link #pack}, by which a later run finds its unfinished
     * file.
     */
    private static final String OUTPUT = "output";

    private final Path directory;

    private BackupArchive(Path directory) throws IOException {
        discard(directory);
        this.directory =
                Files.createDirectories(
                        directory.toAbsolutePath(),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
    }

    /** Creates the directory beside the volumes, after {@link #discardAbandoned}. */
    public static BackupArchive in(Path dataDirectory) throws IOException {
        discardAbandoned(dataDirectory);
        return new BackupArchive(
                new DataDirectoryLayout(dataDirectory)
                        .snapshots()
                        .resolve(PREFIX + ProcessHandle.current().pid()));
    }

    /** Deletes the directories and the unfinished files of processes that were killed. */
    public static void discardAbandoned(Path dataDirectory) throws IOException {
        var parent = new DataDirectoryLayout(dataDirectory).snapshots();
        for (var name : DataDirectoryLayout.children(parent)) {
            if (name.matches("\\.backup-\\d{1,10}")
                    && ProcessHandle.of(Long.parseLong(name.substring(PREFIX.length())))
                            .isEmpty()) {
                discard(parent.resolve(name));
            }
        }
    }

    private static void discard(Path directory) throws IOException {
        var output = directory.resolve(OUTPUT);
        if (Files.exists(output)) {
            deleteUnfinished(Path.of(Files.readString(output)));
        }
        VolumeData.remove(directory);
    }

    private static void deleteUnfinished(Path file) {
        try {
            DurableFiles.deleteUnfinished(file);
        } catch (IOException e) {
            System.err.println(
                    "kaptan: cannot delete the unfinished copy of "
                            + file
                            + ": "
                            + FileErrors.message(e));
        }
    }

    /** Creates the directory beside the file, so that it needs no space on the cluster's disk. */
    public static BackupArchive beside(Path file) throws IOException {
        if (!Files.isDirectory(file.toAbsolutePath().resolveSibling(""))) {
            throw new NoSuchFileException(file.toString());
        }
        return new BackupArchive(file.resolveSibling("." + file.getFileName() + ".kaptan-part"));
    }

    /**
     * Checks the target of a backup or an export, before any Pod is paused for it.
     *
     * @throws IOException if writing it would destroy anything but an earlier backup
     */
    public static void requireReplaceable(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        if (Files.size(file) > 0 && !isBackup(file)) {
            throw new IOException(
                    file + " exists and is not a backup: choose another name, or delete it");
        }
    }

    private static boolean isBackup(Path file) throws IOException {
        if (!SnapshotFile.isArchive(file)) {
            return new BackupFile(file).hasKnownFormat();
        }
        try {
            SnapshotFile.open(file);
            return true;
        } catch (IOException anotherArchive) {
            return false;
        }
    }

    public Path directory() {
        return directory;
    }

    /** Returns the backup of the store. */
    public Path state() {
        return directory.resolve(SnapshotFile.STATE);
    }

    /** Replaces the file, and checks it as a restore would. */
    public void pack(Path file) throws IOException, InterruptedException {

        DurableFiles.write(directory.resolve(OUTPUT), file.toAbsolutePath().toString());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteUnfinished(file)));
        DurableFiles.stream(
                file,
                out -> {
                    var digest = Sha256.digest();
                    writeEntries(new DigestOutputStream(out, digest));
                    out.write(digest.digest());
                });
        SnapshotFile.open(file);
    }

    private void writeEntries(OutputStream out) throws IOException, InterruptedException {
        for (var name :
                List.of(
                        SnapshotManifest.FILE,
                        SnapshotFile.STATE,
                        SnapshotFile.KEYS,
                        SnapshotFile.IMAGES)) {
            if (Files.exists(directory.resolve(name))) {
                writeFile(name, out);
            }
        }
        if (VolumeData.isEmpty(directory)) {
            out.write(new byte[2 * BLOCK]);
        } else {
            tar(
                    out,
                    new DeepDirectories(directory).detach(),
                    "--create",
                    "--format=posix",
                    "--sparse",
                    "--file=-");
        }
    }

    private void writeFile(String name, OutputStream out) throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setMode(0600);
        entry.setSize(Files.size(directory.resolve(name)));
        var header = new byte[BLOCK];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(UTF_8), true);
        out.write(header);
        Files.copy(directory.resolve(name), out);
        out.write(new byte[Math.floorMod(-entry.getSize(), BLOCK)]);
    }

    /** Unpacks the volumes of a file that has some. */
    void unpackVolumes(SnapshotFile file) throws IOException, InterruptedException {
        tar(
                OutputStream.nullOutputStream(),
                file.trees(),
                "--extract",
                "--same-permissions",
                "--force-local",
                "--file=" + file.path().toAbsolutePath());
        for (var tree : file.trees()) {
            // In case tar has read the archive differently, or the file has changed since its
            // check.
            try (var links =
                    Files.find(
                            directory.resolve(tree),
                            tree.equals(SnapshotFile.NODES) ? 3 : 1,
                            (_, each) -> !each.isDirectory())) {
                if (links.findAny().isPresent()) {
                    throw new IOException(file.path() + " has a link that leaves its directory");
                }
            }
        }
        for (var tree : file.trees()) {
            if (tree.startsWith(SnapshotFile.DEEP)) {
                new DeepDirectories(directory).attach(tree);
            }
        }
    }

    private void tar(OutputStream out, List<String> members, String... options)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of("tar", "--numeric-owner", "--xattrs", "--warning=no-timestamp"));
        command.addAll(List.of(options));
        command.addAll(members);
        var tar = new ProcessBuilder(command).directory(directory.toFile()).start();
        // Not a file, which a full disk would leave empty.
        var firstError =
                new FutureTask<>(() -> {
                    try (var errors = tar.errorReader(US_ASCII)) {
                        return errors.lines().reduce((first, _) -> first).orElse("");
                    }
                });
        Thread.ofPlatform().daemon().start(firstError);
        try (var output = tar.getInputStream()) {
            output.transferTo(out);
            if (tar.waitFor() != 0) {
                throw new IOException(
                        new DiskReserve(directory).isDiskFull()
                                ? "the disk of %s has no space for the volumes (%s)"
                                        .formatted(directory.getParent(), firstError.get())
                                : "GNU tar failed: " + firstError.get());
            }
        } catch (ExecutionException e) {
            throw new IOException("GNU tar failed", e);
        } finally {
            tar.destroy();
        }
    }

    @Override
    public void close() throws IOException {
        VolumeData.remove(directory);
    }
}
