package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.host.FileTrees;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the engine's programs or brings them: from their directory, from the archives that are
 * configured, from the machine, or from its package mirror. The directory appears whole or not at
 * all.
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
        return EngineBinaries.below(settings.programs()).or(this::installed).orElseGet(this::bring);
    }

    private Optional<EngineBinaries> installed() {
        return settings.archives().isEmpty() ? EngineBinaries.installed() : Optional.empty();
    }

    private EngineBinaries bring() {
        if (settings.archives().isEmpty() && !AptPackageFetcher.available()) {
            throw EngineSetupErrors.unavailable(
                    "there is no container engine: install Docker; or containerd, runc, the CNI"
                            + " plug-ins and iptables, which Kaptan runs by itself");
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
                                "what was unpacked in %s lacks containerd, its shim, ctr, runc, iptables or a CNI plug-in"
                                        .formatted(target)));
    }
}
