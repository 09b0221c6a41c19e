package dev.kaptan.runtime.cri;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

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

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Manages the engine's images, which all nodes on it share. */
final class CriImageClient {

    /**
     * The timeout for a pull. It is long to allow for large layers; the engine detects a stalled
     * registry itself.
     */
    private static final Duration PULL_TIMEOUT = Duration.ofHours(2);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final CriClient criClient;

    CriImageClient(CriClient criClient) {
        this.criClient = criClient;
    }

    /** Adds the {@code sha256:} prefix, which some engines omit. */
    static String id(String reference) {
        return reference.matches("[0-9a-f]{64}") ? "sha256:" + reference : reference;
    }

    /** CRI-O takes an ID with its {@code sha256:} prefix for a repository and a tag. */
    static ImageSpec spec(String reference) {
        var image = reference.replaceFirst("^sha256:(?=[0-9a-f]{64}$)", "");
        return ImageSpec.newBuilder().setImage(image).build();
    }

    List<Image> list() {
        var request = ListImagesRequest.getDefaultInstance();
        return criClient
                .images(Kind.OTHER, Duration.ZERO, cri -> cri.listImages(request))
                .getImagesList()
                .stream()
                .map(found -> read(found, null, null))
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
        var request =
                ImageStatusRequest.newBuilder().setImage(spec(reference)).setVerbose(true).build();
        var response = criClient.images(Kind.OTHER, Duration.ZERO, cri -> cri.imageStatus(request));
        if (!response.hasImage()) {
            return null;
        }
        JsonNode config = config(response);
        return read(
                response.getImage(),
                emptyToNull(config.path("User").asText(user(response.getImage()))),
                emptyToNull(config.path("StopSignal").asText()));
    }

    /**
     * Returns the image's user from the CRI fields. Used if the engine does not return the OCI
     * configuration.
     */
    private static String user(dev.kaptan.cri.api.Cri.Image image) {
        return image.hasUid() ? Long.toString(image.getUid().getValue()) : image.getUsername();
    }

    /**
     * Returns the OCI image configuration, because the CRI reports neither groups nor stop signals.
     */
    private static JsonNode config(ImageStatusResponse response) {
        try {
            String info = response.getInfoOrDefault("info", "{}");
            return JSON.readTree(info).path("imageSpec").path("config");
        } catch (JsonProcessingException e) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "the engine's image description is not valid JSON", e);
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
        var request = PullImageRequest.newBuilder().setImage(spec(reference));
        if (credentials != null) {
            request.setAuth(authorization(credentials));
        }
        pull(request.build());
        Image image = find(reference);
        if (image == null) {
            throw ContainerRuntimeException.of(
                    Kind.IMAGE_PULL, "image " + reference + " vanished after it was pulled");
        }
        return image;
    }

    private void pull(PullImageRequest request) {
        try {
            criClient.images(Kind.IMAGE_PULL, PULL_TIMEOUT, cri -> cri.pullImage(request));
        } catch (ContainerRuntimeException e) {
            throw e.kind() == Kind.NOT_FOUND
                    ? ContainerRuntimeException.of(
                            Kind.IMAGE_PULL, String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    /**
     * Converts credentials without their server address. containerd would compare that with the
     * host it contacts, which differs for docker.io. The agent has already matched the credentials
     * to the image.
     */
    private static AuthConfig authorization(RegistryCredentials credentials) {
        if (credentials.isIdentityToken()) {
            return AuthConfig.newBuilder().setIdentityToken(credentials.password()).build();
        }
        return AuthConfig.newBuilder()
                .setUsername(credentials.username())
                .setPassword(credentials.password())
                .build();
    }

    /**
     * Removes an image, or throws if a container uses it. The engine does not check that itself.
     */
    void remove(String imageId) {
        if (isUsed(imageId)) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "image " + imageId + " is being used by a container");
        }
        var request = RemoveImageRequest.newBuilder().setImage(spec(imageId)).build();
        IgnoreNotFound.orNull(
                () -> criClient.images(Kind.OTHER, Duration.ZERO, cri -> cri.removeImage(request)));
    }

    private boolean isUsed(String imageId) {
        return inUse().contains(imageId);
    }

    Set<String> inUse() {
        var everything = ListContainersRequest.getDefaultInstance();
        return criClient
                .runtime(Kind.OTHER, cri -> cri.listContainers(everything))
                .getContainersList()
                .stream()
                .map(found ->
                        found.getImageId().isEmpty() ? found.getImageRef() : found.getImageId())
                .map(CriImageClient::id)
                .collect(Collectors.toSet());
    }

    @Nullable Path directory() {
        var request = ImageFsInfoRequest.getDefaultInstance();
        return criClient
                .images(Kind.OTHER, Duration.ZERO, cri -> cri.imageFsInfo(request))
                .getImageFilesystemsList()
                .stream()
                .map(found -> Path.of(found.getFsId().getMountpoint()))
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(null);
    }
}
