package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.host.FileTrees;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds or installs the engine's programs: from their directory, the configured archives, the host,
 * or its package mirror. The directory is created atomically.
 */
final class EngineInstaller {

    private static final long NEEDED_BYTES = 200L << 20;

    private final EngineSettings settings;
    private final Consumer<String> progress;

    EngineInstaller(EngineSettings settings, Consumer<String> progress) {
        this.settings = settings;
        this.progress = progress;
    }

    EngineBinaries programs() {
        return EngineBinaries.below(settings.programs())
                .or(this::installed)
                .orElseGet(this::install);
    }

    private Optional<EngineBinaries> installed() {
        return settings.archives().isEmpty() ? EngineBinaries.installed() : Optional.empty();
    }

    private EngineBinaries install() {
        if (settings.archives().isEmpty() && !AptPackageFetcher.available()) {
            throw EngineSetupErrors.unavailable(
                    "there is no container engine: install Docker; or containerd, runc, the CNI"
                            + " plugins and iptables, which Kaptan runs by itself");
        }
        try {
            return unpack(settings.programs());
        } catch (IOException e) {
            throw EngineSetupErrors.of(e, settings.programs());
        }
    }

    private EngineBinaries unpack(Path target) throws IOException {
        var directory = new PackageDirectory(target);
        var scratch = directory.stage();
        var fetched = directory.downloads();
        if (scratch.toFile().getUsableSpace() < NEEDED_BYTES) {
            FileTrees.delete(scratch);
            throw EngineSetupErrors.diskFull(target);
        }
        try {
            if (settings.archives().isEmpty()) {
                new AptPackageFetcher(fetched, progress).unpackInto(scratch, target);
            } else {
                new ReleaseArchiveFetcher(settings.archives(), fetched, progress)
                        .unpackInto(scratch, target);
            }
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
