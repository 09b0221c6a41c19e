package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Base class for volumes whose files the agent writes from API objects. They are read-only for
 * containers.
 */
abstract class AtomicWriterVolumePlugin implements VolumePlugin {
    private static final int DEFAULT_MODE = 0644;

    private final PodDirectories directories;

    AtomicWriterVolumePlugin(PodDirectories directories) {
        this.directories = directories;
    }

    /** Returns the files that the volume should currently contain. */
    abstract List<VolumeFile> files(VolumeSetupContext setup);

    /** Returns whether the volume has Secrets or keys, which stay in memory. */
    boolean isConfidential(Volume volume) {
        return false;
    }

    /** Creates the volume's directory, with the mode of the tmpfs that the kubelet mounts. */
    void createRoot(Path root) throws IOException {
        DirectoryModes.create(root, 01777);
    }

    private void keepInMemory(Path root, Volume volume) throws IOException {
        // A mount over files that containers use would hide every update from them.
        if (isConfidential(volume) && !AtomicWriter.hasWritten(root)) {
            // If it fails, the Pods' private directory must suffice.
            TmpfsMounter.mount(root, null, directories.helper());
        }
    }

    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        var files = files(setup);
        var root = path(setup.pod(), setup.volume());
        createRoot(root);
        keepInMemory(root, setup.volume());
        createNestedMountPoints(setup, root);
        var digest = directories.pluginState(setup.uid(), directory(), setup.volume().getName());
        new AtomicWriter(root, digest, directories.helper())
                .write(files, FsGroupPermissions.of(setup.pod()));
    }

    /**
     * Creates the mount points of volumes that are mounted inside this one. The runtime cannot,
     * because this one is read-only. Like the kubelet's, they are directories also for a file.
     */
    private static void createNestedMountPoints(VolumeSetupContext setup, Path root)
            throws IOException {
        for (var container : PodContainer.allWithEphemeral(setup.pod())) {
            var mounts = container.spec().getVolumeMounts();
            var all = mounts.stream().map(AtomicWriterVolumePlugin::mountPoint).toList();
            for (var mount : mounts) {
                if (mount.getName().equals(setup.volume().getName())) {
                    for (var nested : directlyInside(mountPoint(mount), all)) {
                        DirectoryModes.create(root.resolve(nested), DirectoryModes.PUBLIC);
                    }
                }
            }
        }
    }

    /** The path is absolute before it is normalized, so that no {@code ..} remains. */
    private static Path mountPoint(VolumeMount mount) {
        return Path.of("/", mount.getMountPath()).normalize();
    }

    /**
     * Returns the relative paths of the mount points whose closest parent mount is {@code outer}.
     */
    private static List<Path> directlyInside(Path outer, List<Path> mountPoints) {
        var inside = mountPoints.stream().filter(path -> isBelow(path, outer)).toList();
        return inside.stream()
                .filter(path -> inside.stream().noneMatch(other -> isBelow(path, other)))
                .map(outer::relativize)
                .toList();
    }

    private static boolean isBelow(Path path, Path parent) {
        return path.startsWith(parent) && !path.equals(parent);
    }

    @Override
    public void refresh(VolumeSetupContext setup) throws IOException {
        prepare(setup);
    }

    @Override
    public boolean outlivesItsSource() {
        return true;
    }

    @Override
    public Path path(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), directory(), volume.getName());
    }

    @Override
    public boolean readOnly(Volume volume) {
        return true;
    }

    @Override
    public boolean needsRefresh() {
        return true;
    }

    static int mode(@Nullable Integer mode) {
        return mode == null ? DEFAULT_MODE : mode;
    }
}
