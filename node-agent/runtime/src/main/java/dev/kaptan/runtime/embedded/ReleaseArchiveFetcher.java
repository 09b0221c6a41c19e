package dev.kaptan.runtime.embedded;

import dev.kaptan.service.Sha256;

import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * Downloads the engine's programs from release archives. Unpacks only files that have their pinned
 * digest.
 */
record ReleaseArchiveFetcher(
        List<ReleaseArchive> archives, HttpDownloader downloader, Consumer<String> progress)
        implements EngineInstaller.ProgramSource {

    @Override
    public void unpack(Path downloads, Path scratch) throws IOException {
        Files.createDirectories(downloads);
        for (var archive : archives) {
            var file = downloads.resolve(archive.fileName());
            if (!Files.exists(file) || !Sha256.hexOfFile(file).equals(archive.sha256())) {
                progress.accept("fetching " + archive.fileName());
                download(archive, file);
                verify(archive, file);
            }
            extract(archive, file, Files.createDirectories(scratch.resolve(archive.fileName())));
        }
    }

    private void download(ReleaseArchive archive, Path file) throws IOException {
        try {
            downloader.download(archive.address(), file);
        } catch (IOException e) {
            throw EngineSetupErrors.notFetched(archive, e, file.resolveSibling(""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static void verify(ReleaseArchive archive, Path file) throws IOException {
        var digest = Sha256.hexOfFile(file);
        if (!digest.equals(archive.sha256())) {
            Files.delete(file);
            throw EngineSetupErrors.unavailable(
                    "%s has the SHA-256 digest %s instead of %s, so it is not used: check whether a proxy changes downloads"
                            .formatted(archive.address(), digest, archive.sha256()));
        }
    }

    private static void extract(ReleaseArchive archive, Path file, Path directory)
            throws IOException {
        try (var in = Files.newInputStream(file)) {
            if (archive.isTar()) {
                extractTar(in, archive.programs(), directory);
            } else {
                install(in, directory.resolve(archive.programs().getFirst()));
            }
        }
    }

    private static void extractTar(InputStream in, List<String> programs, Path directory)
            throws IOException {
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(in, 1 << 16))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var name = entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
                if (programs.contains(name)) {
                    install(tar, directory.resolve(name));
                }
            }
        }
    }

    private static void install(InputStream content, Path program) throws IOException {
        Files.copy(content, program);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
