package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks whether a file system can hold overlay mounts. A file system that is itself an overlay
 * cannot.
 */
final class OverlaySupportCheck {

    /** The warning for users, formatted with the engine's directory. */
    static final String UNSUPPORTED_WARNING =
            "the file system of %s does not support overlay mounts: containers get copies of their"
                + " images, which start slower and take more space; another --data-dir may help";

    private OverlaySupportCheck() {}

    /** Returns the snapshotter that an engine in this directory can use. */
    static Snapshotter detectSnapshotter(Path directory) throws IOException {
        var trial = directory.resolve("overlay-trial");
        for (var folder : List.of("lower", "upper", "work", "merged")) {
            Files.createDirectories(trial.resolve(folder));
        }
        var options =
                "lowerdir=%s/lower,upperdir=%s/upper,workdir=%s/work"
                        .formatted(trial, trial, trial);
        var rejection =
                HostMounts.mount("-t", "overlay", "overlay", "-o", options, trial + "/merged");
        HostMounts.detachBelow(trial);
        FileTrees.delete(trial);
        return rejection == null ? Snapshotter.OVERLAYFS : Snapshotter.NATIVE;
    }
}
