package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.embedded.ContainerdConfig.Snapshotter;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tries an overlay mount: not every file system can carry one, another overlay for example. */
final class OverlaySupportCheck {

    /** What a user is told, with the engine's directory. */
    static final String REFUSED =
            "the file system of %s refuses overlay mounts: containers get copies of their images,"
                    + " which start slower and take more space; another --data-dir may help";

    private OverlaySupportCheck() {}

    /** How an engine in this directory can put layers together. */
    static Snapshotter below(Path directory) throws IOException {
        var trial = directory.resolve("overlay-trial");
        for (var folder : List.of("lower", "upper", "work", "merged")) {
            Files.createDirectories(trial.resolve(folder));
        }
        var options =
                "lowerdir=%s/lower,upperdir=%s/upper,workdir=%s/work"
                        .formatted(trial, trial, trial);
        var refusal = HostMounts.mount("-t", "overlay", "overlay", "-o", options, trial + "/merged");
        HostMounts.detachBelow(trial);
        FileTrees.delete(trial);
        return refusal == null ? Snapshotter.OVERLAYFS : Snapshotter.NATIVE;
    }
}
