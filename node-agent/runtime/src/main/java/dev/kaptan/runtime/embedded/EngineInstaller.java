package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.host.FileTrees;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the embedded engine's programs in Kaptan's programs directory or on the host. If they are
 * missing, downloads them with apt or else from release archives, and creates that directory
 * atomically.
 */
final class EngineInstaller {

    private static final long NEEDED_BYTES = 200L << 20;
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    /** Downloads the programs and unpacks them into the scratch directory. */
    interface ProgramSource {
        void unpack(Path downloads, Path scratch) throws IOException;
    }

    private final Path programs;
    private final Consumer<String> progress;

    EngineInstaller(Path programs, Consumer<String> progress) {
        this.programs = programs;
        this.progress = progress;
    }

    EngineBinaries programs() {
        return EngineBinaries.below(programs)
                .or(EngineBinaries::installed)
                .orElseGet(this::install);
    }

    private EngineBinaries install() {
        if (!AptPackageFetcher.available()) {
            return installReleases(
                    ReleaseArchive.pinned(
                            GoArchitectures.architecture(System.getProperty("os.arch"))));
        }
        return install((fetched, scratch) ->
                new AptPackageFetcher(fetched, progress).unpackInto(scratch, programs));
    }

    /** No project publishes a binary of iptables, so the host must have it. */
    private EngineBinaries installReleases(List<ReleaseArchive> archives) {
        if (archives.isEmpty()) {
            throw EngineSetupErrors.unavailable(
                    "there is no container engine: install Docker; or containerd, runc, the CNI"
                            + " plugins and iptables, which Kaptan runs by itself");
        }
        if (!EngineBinaries.hostHasIptables()) {
            throw EngineSetupErrors.unavailable(
                    "there is no container engine: install Docker; or iptables, and Kaptan"
                            + " downloads the rest");
        }
        var downloader = new HttpDownloader(System.getenv(), STALL_TIMEOUT);
        return install(new ReleaseArchiveFetcher(archives, downloader, progress));
    }

    EngineBinaries install(ProgramSource source) {
        try {
            return unpack(source, programs);
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, programs);
        }
    }

    private EngineBinaries unpack(ProgramSource source, Path target) throws IOException {
        var directory = new PackageDirectory(target);
        var scratch = directory.stage();
        var fetched = directory.downloads();
        if (scratch.toFile().getUsableSpace() < NEEDED_BYTES) {
            FileTrees.delete(scratch);
            throw EngineSetupErrors.diskFull(target);
        }
        try {
            source.unpack(fetched, scratch);
            directory.swap();
        } finally {
            FileTrees.delete(scratch);
        }
        directory.cleanUp();
        return EngineBinaries.below(target)
                .orElseThrow(() ->
                        EngineSetupErrors.unavailable(
                                "the files unpacked in %s lack containerd, its shim, ctr, runc, iptables or a CNI plugin"
                                        .formatted(target)));
    }
}
