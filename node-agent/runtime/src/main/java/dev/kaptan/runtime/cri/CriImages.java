package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.AuthConfig;
import dev.kaptan.cri.api.Cri.ImageFsInfoRequest;
import dev.kaptan.cri.api.Cri.ImageSpec;
import dev.kaptan.cri.api.Cri.ImageStatusRequest;
import dev.kaptan.cri.api.Cri.ImageStatusResponse;
import dev.kaptan.cri.api.Cri.ListContainersRequest;
import dev.kaptan.cri.api.Cri.ListImagesRequest;
import dev.kaptan.cri.api.Cri.PullImageRequest;
import dev.kaptan.cri.api.Cri.RemoveImageRequest;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.builtin.BuiltInImage;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;


import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The images of the engine; all nodes on it share them. */
final class CriImages {

    /**
     * Layers take as long as they do; an engine that gives up on a silent registry does so itself.
     */
    private static final Duration LONGEST_PULL = Duration.ofHours(2);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final CriClient engine;

    CriImages(CriClient engine) {
        this.engine = engine;
    }

    /** Some engines leave away the algorithm. */
    static String id(String reference) {
        return reference.matches("[0-9a-f]{64}") ? "sha256:" + reference : reference;
    }

    private static ImageSpec spec(String reference) {
        return ImageSpec.newBuilder().setImage(reference).build();
    }

    /** Without what has neither a tag nor a digest. */
    List<Image> list() {
        var asked = ListImagesRequest.getDefaultInstance();
        return engine
                .images(Kind.OTHER, Duration.ZERO, cri -> cri.listImages(asked))
                .getImagesList()
                .stream()
                .map(found -> read(found, null, null))
                .filter(image -> !image.tags().isEmpty() || !image.digests().isEmpty())
                .toList();
    }

    private static Image read(
            dev.kaptan.cri.api.Cri.Image found,
            @Nullable String user,
            @Nullable String stopSignal) {
        return new Image(
                id(found.getId()),
                found.getRepoTagsList().stream().map(ImageReference::familiar).toList(),
                found.getRepoDigestsList().stream().map(ImageReference::familiar).toList(),
                found.getSize(),
                user,
                stopSignal);
    }

    @Nullable Image find(String reference) {
        ImageReference.check(reference);
        var asked =
                ImageStatusRequest.newBuilder().setImage(spec(reference)).setVerbose(true).build();
        var answer = engine.images(Kind.OTHER, Duration.ZERO, cri -> cri.imageStatus(asked));
        if (!answer.hasImage()) {
            return null;
        }
        JsonNode config = config(answer);
        return read(
                answer.getImage(),
                emptyToNull(config.path("User").asText(user(answer.getImage()))),
                emptyToNull(config.path("StopSignal").asText()));
    }

    /** From the CRI's own fields, for an engine that does not return the image's configuration. */
    private static String user(dev.kaptan.cri.api.Cri.Image image) {
        return image.hasUid() ? Long.toString(image.getUid().getValue()) : image.getUsername();
    }

    /** The OCI image's configuration: the CRI itself knows neither groups nor signals. */
    private static JsonNode config(ImageStatusResponse answer) {
        try {
            String info = answer.getInfoOrDefault("info", "{}");
            return JSON.readTree(info).path("imageSpec").path("config");
        } catch (JsonProcessingException e) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "the engine's description of an image is no JSON", e);
        }
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    Image pull(String reference, @Nullable RegistryCredentials credentials) {
        Image present = BuiltInImage.of(reference).isPresent() ? find(reference) : null;
        return present == null ? pullFromRegistry(reference, credentials) : present;
    }

    private Image pullFromRegistry(String reference, @Nullable RegistryCredentials credentials) {
        ImageReference.check(reference);
        var asked = PullImageRequest.newBuilder().setImage(spec(reference));
        if (credentials != null) {
            asked.setAuth(authorization(credentials));
        }
        pull(asked.build());
        Image image = find(reference);
        if (image == null) {
            throw ContainerRuntimeException.of(
                    Kind.IMAGE_PULL, "image " + reference + " vanished after it was pulled");
        }
        return image;
    }

    private void pull(PullImageRequest asked) {
        try {
            engine.images(Kind.IMAGE_PULL, LONGEST_PULL, cri -> cri.pullImage(asked));
        } catch (ContainerRuntimeException e) {
            throw e.kind() == Kind.NOT_FOUND
                    ? ContainerRuntimeException.of(Kind.IMAGE_PULL, String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    /**
     * Without the server's address: containerd compares it with the host that it asks, which for
     * docker.io has another name. The agent chose these credentials for this very image.
     */
    private static AuthConfig authorization(RegistryCredentials credentials) {
        return AuthConfig.newBuilder()
                .setUsername(credentials.username())
                .setPassword(credentials.password())
                .build();
    }

    /** The engine itself would remove an image under running containers. */
    void remove(String imageId) {
        if (isUsed(imageId)) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "image " + imageId + " is being used by a container");
        }
        var asked = RemoveImageRequest.newBuilder().setImage(spec(imageId)).build();
        IgnoreNotFound.isFine(
                () -> engine.images(Kind.OTHER, Duration.ZERO, cri -> cri.removeImage(asked)));
    }

    private boolean isUsed(String imageId) {
        return inUse().contains(imageId);
    }

    Set<String> inUse() {
        var everything = ListContainersRequest.getDefaultInstance();
        return engine
                .runtime(Kind.OTHER, cri -> cri.listContainers(everything))
                .getContainersList()
                .stream()
                .map(container -> id(container.getImageRef()))
                .collect(Collectors.toSet());
    }

    @Nullable Path directory() {
        var asked = ImageFsInfoRequest.getDefaultInstance();
        return engine
                .images(Kind.OTHER, Duration.ZERO, cri -> cri.imageFsInfo(asked))
                .getImageFilesystemsList()
                .stream()
                .map(found -> Path.of(found.getFsId().getMountpoint()))
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(null);
    }
}
