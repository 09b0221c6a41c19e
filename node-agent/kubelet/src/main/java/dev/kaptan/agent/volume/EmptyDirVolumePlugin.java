package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The {@code emptyDir} volume plugin: a directory on disk or in memory that is removed with its
 * Pod.
 */
final class EmptyDirVolumePlugin implements VolumePlugin {
    static final String DIRECTORY = "kubernetes.io~empty-dir";

    private static final int MODE = 0777;

    private static final String ON_DISK = "disk";
    private static final String IN_MEMORY = "memory";

    private final PodDirectories directories;

    EmptyDirVolumePlugin(PodDirectories directories) {
        this.directories = directories;
    }

    @Override
    public String directory() {
        return DIRECTORY;
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getEmptyDir() != null;
    }

    /**
     * Creates the volume. Later calls do nothing, so permissions changed by containers are kept.
     */
    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        var path = path(setup.pod(), setup.volume());
        var ready = directories.pluginState(setup.uid(), directory(), setup.volume().getName());
        if (Files.exists(ready)
                && Files.isDirectory(path)
                && (Files.readString(ready).equals(ON_DISK) || HostMounts.isMountPoint(path))) {
            return;
        }
        Files.createDirectories(path);
        boolean onDisk = isOnDisk(setup, path);
        // A new tmpfs already has this mode. As upstream, it keeps its sticky bit.
        if (((Integer) Files.getAttribute(path, "unix:mode") & MODE) != MODE) {
            AtomicWriter.setMode(path, MODE);
        }
        var group = FsGroupPermissions.of(setup.pod());
        if (group != null) {
            group.grantWriteInPod(path, directories.helper());
        }
        Files.createDirectories(ready.getParent());
        Files.writeString(ready, onDisk ? ON_DISK : IN_MEMORY);
    }

    private boolean isOnDisk(VolumeSetupContext setup, Path path) throws IOException {
        var medium = Objects.requireNonNullElse(setup.volume().getEmptyDir().getMedium(), "");
        if (medium.startsWith(HugetlbfsMounter.MEDIUM)) {
            HugetlbfsMounter.mount(setup.pod(), medium, limit(setup.volume()), path);
            return false;
        }
        return switch (medium) {
            case "" -> true;
            case "Memory" -> !mountTmpfs(setup, path);
            default ->
                    throw PodConfigException.of("unknown storage medium \"%s\"".formatted(medium));
        };
    }

    private boolean mountTmpfs(VolumeSetupContext setup, Path path) throws IOException {
        var size = MemoryVolumeSize.of(setup.pod(), setup.volume().getEmptyDir().getSizeLimit());
        var failure = TmpfsMounter.mount(path, size, directories.helper());
        if (failure != null) {
            setup.warnings()
                    .accept(
                            "VolumeNotInMemory",
                            "volume \"%s\" is on disk, not in memory: %s"
                                    .formatted(setup.volume().getName(), failure));
        }
        return failure == null;
    }

    private static @Nullable Long limit(Volume volume) {
        var limit = volume.getEmptyDir().getSizeLimit();
        return limit == null ? null : Quantity.getAmountInBytes(limit).longValue();
    }

    @Override
    public Path path(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), directory(), volume.getName());
    }
}
