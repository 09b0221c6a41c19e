package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;

/** {@code image}: the files of an image, which nobody can change. */
final class ImageVolumePlugin implements VolumePlugin {
    private final ImageVolumeStore images;

    ImageVolumePlugin(ImageVolumeStore images) {
        this.images = images;
    }

    @Override
    public String directory() {
        return ImageVolumeStore.TYPE;
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getImage() != null;
    }

    /** Images are brought as those of containers are: when a container starts that needs them. */
    @Override
    public void prepare(VolumeSetupContext setup) {}

    @Override
    public Path path(Pod pod, Volume volume) throws IOException {
        return images.path(pod, volume);
    }

    @Override
    public boolean readOnly(Volume volume) {
        return true;
    }
}
