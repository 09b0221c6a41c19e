package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.adapter.ProcessResult;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Downloads the engine's programs from user-specified archives and verifies each against its
 * digest.
 */
final class ReleaseArchiveFetcher {

    private static final int TIMEOUT_MILLIS = 20_000;

    private final List<ReleaseArchive> archives;
    private final Path work;
    private final Consumer<String> progress;

    /**
     * @param work the download directory; a later call fetches only what is missing there
     */
    ReleaseArchiveFetcher(List<ReleaseArchive> archives, Path work, Consumer<String> progress) {
        this.archives = archives;
        this.work = work;
        this.progress = progress;
    }

    /**
     * Unpacks the archives into a directory.
     *
     * @param home the final location of that directory when the programs run
     */
    void unpackInto(Path target, Path home) throws IOException {
        Files.createDirectories(work);
        for (var archive : archives) {
            var file = work.resolve(archive.digest());
            if (!Files.exists(file)) {
                progress.accept("fetching " + archive.fileName());
                fetch(archive, file);
            }
            unpack(archive.fileName(), file, target, home);
        }
    }

    private void fetch(ReleaseArchive archive, Path file) throws IOException {
        var partial = work.resolve(archive.digest() + ".partial");
        String digest;
        try (var in = open(archive)) {
            var counted = new DigestInputStream(in, sha256());
            Files.copy(counted, partial, StandardCopyOption.REPLACE_EXISTING);
            digest = HexFormat.of().formatHex(counted.getMessageDigest().digest());
        } catch (IOException e) {
            Files.deleteIfExists(partial);
            throw EngineSetupErrors.notFetched(archive, e, work);
        }
        if (!digest.equals(archive.digest())) {
            Files.delete(partial);
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "%s has the SHA-256 digest %s, not %s: correct the digest or the address"
                            .formatted(archive.address(), digest, archive.digest()));
        }
        Files.move(partial, file);
    }

    private static InputStream open(ReleaseArchive archive) throws IOException {
        var connection = archive.address().toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        return connection.getInputStream();
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /**
     * Each archive gets its own directory, because those of CNI and containerd may contain the same
     * names.
     */
    private static void unpack(String name, Path file, Path target, Path home) throws IOException {
        var folder = Files.createDirectories(target.resolve(name + ".d"));
        if (name.matches(".*\\.(tar\\..*|tgz)")) {
            EngineSetupErrors.requireUnpacked(
                    ProcessResult.of("tar", "-xf", file.toString(), "-C", folder.toString()), home);
            return;
        }
        var program = folder.resolve(name.replaceFirst("\\..*", ""));
        Files.copy(file, program, StandardCopyOption.REPLACE_EXISTING);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
