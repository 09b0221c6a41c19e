package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;

/** The {@code image} volume plugin: the read-only files of an image. */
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

    /** Does nothing, because the image is pulled when a container that mounts it starts. */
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
