package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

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

    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        var files = files(setup);
        new AtomicWriter(path(setup.pod(), setup.volume()))
                .write(files, FsGroupPermissions.of(setup.pod()));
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
