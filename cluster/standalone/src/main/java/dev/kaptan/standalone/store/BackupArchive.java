package dev.kaptan.standalone.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.state.backup.BackupFile;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * A backup with volumes: a tar archive of {@code state} and {@code nodes}, followed by its SHA-256.
 * An instance is the temporary directory with the unpacked content.
 */
public final class BackupArchive implements AutoCloseable {

    private static final String PREFIX = ".backup-";
    private static final int MAGIC_OFFSET = 257;
    private static final String MAGIC = "ustar";

    private final Path directory;

    /** Creates the directory, and removes those of processes that were killed. */
    public BackupArchive(Path dataDirectory) throws IOException {
        var parent = new DataDirectoryLayout(dataDirectory).snapshots();
        for (var name : DataDirectoryLayout.children(parent)) {
            if (name.matches("\\.backup-\\d{1,10}") && !isInUse(name)) {
                SafeTreeRemover.remove(parent, name);
            }
        }
        directory =
                Files.createDirectories(
                        parent.resolve(PREFIX + ProcessHandle.current().pid()),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
    }

    private static boolean isInUse(String name) {
        long pid = Long.parseLong(name.substring(PREFIX.length()));
        return pid != ProcessHandle.current().pid() && ProcessHandle.of(pid).isPresent();
    }

    /** Returns whether the file is an archive, rather than a backup of the store alone. */
    public static boolean isArchive(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var header = new String(in.readNBytes(MAGIC_OFFSET + MAGIC.length()), US_ASCII);
            return !header.startsWith("KAPTAN") && header.startsWith(MAGIC, MAGIC_OFFSET);
        }
    }

    public Path directory() {
        return directory;
    }

    /** Returns the backup of the store. */
    public Path state() {
        return directory.resolve("state");
    }

    public void pack(Path file) throws IOException, InterruptedException {
        DurableFiles.stream(
                file,
                out -> {
                    var digest = Sha256.digest();
                    tar(
                            new DigestOutputStream(out, digest),
                            "--create",
                            "--format=posix",
                            "--sparse",
                            "--file=-",
                            "state",
                            "nodes");
                    out.write(digest.digest());
                });
    }

    /**
     * @throws IOException if the file is damaged; nothing is unpacked then
     */
    public void unpack(Path file) throws IOException, InterruptedException {
        new BackupFile(file).verify(); // both formats end with their SHA-256
        tar(
                OutputStream.nullOutputStream(),
                "--extract",
                "--same-permissions",
                "--force-local",
                "--file=" + file.toAbsolutePath());
    }

    private void tar(OutputStream out, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("tar", "--numeric-owner", "--xattrs"));
        command.addAll(List.of(arguments));
        var errors = directory.resolve("tar.log");
        var tar =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try (var output = tar.getInputStream()) {
            output.transferTo(out);
            if (tar.waitFor() != 0) {
                throw new IOException(
                        "GNU tar failed: "
                                + new String(Files.readAllBytes(errors), US_ASCII)
                                        .lines()
                                        .findFirst()
                                        .orElse(""));
            }
        } finally {
            tar.destroy();
        }
    }

    @Override
    public void close() throws IOException {
        SafeTreeRemover.remove(directory.resolveSibling(""), directory.getFileName().toString());
    }
}
