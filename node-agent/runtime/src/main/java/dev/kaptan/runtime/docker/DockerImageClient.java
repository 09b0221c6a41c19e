package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.http.EngineResponse;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Manages the engine's images, which all nodes on it share. */
final class DockerImageClient {

    private final DockerEngineClient engine;
    private final DockerImagePuller pull;
    private final BuiltInImageLoader loader;

    DockerImageClient(DockerEngineClient engine) {
        this.engine = engine;
        this.pull = new DockerImagePuller(engine);
        this.loader = new BuiltInImageLoader(engine);
    }

    List<Image> list() {
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () ->
                        engine.commands().listImagesCmd().exec().stream()
                                .map(DockerImageClient::read)
                                .toList());
    }

    private static Image read(com.github.dockerjava.api.model.Image listed) {
        return new Image(
                listed.getId(),
                named(stream(listed.getRepoTags())),
                named(stream(listed.getRepoDigests())),
                listed.getSize(),
                null,
                null);
    }

    private static Stream<String> stream(String @Nullable [] values) {
        return values == null ? Stream.empty() : Arrays.stream(values);
    }

    /** Docker reports short names, and Podman full ones. */
    private static List<String> named(Stream<String> references) {
        return references
                .filter(reference -> !reference.contains("<none>"))
                .map(ImageReference::familiar)
                .toList();
    }

    @Nullable Image find(String reference) {
        ImageReference.check(reference);
        EngineResponse engineResponse =
                engine.http().call("GET", "/images/" + reference + "/json", null);
        if (engineResponse.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        return read(engine.tree(engineResponse));
    }

    /**
     * Returns an image's {@code repository@digest}, or null if it has none, as after a local build.
     * Of several, it prefers one in the repository of {@code reference}.
     */
    @Nullable String repositoryDigest(String imageId, String reference) {
        var image = find(imageId);
        if (image == null || image.digests().isEmpty()) {
            return null;
        }
        var repository = ImageReference.familiar(reference).replaceFirst("(:[^/@]*)?(@.*)?$", "@");
        return ImageReference.qualified(
                image.digests().stream()
                        .filter(digest -> digest.startsWith(repository))
                        .findFirst()
                        .orElse(image.digests().getFirst()));
    }

    /** Parses the JSON directly, because docker-java's model lacks the stop signal. */
    private static Image read(JsonNode found) {
        JsonNode config = found.path("Config");
        return new Image(
                found.path("Id").asText(),
                named(texts(found.path("RepoTags"))),
                named(texts(found.path("RepoDigests"))),
                found.path("Size").asLong(),
                emptyToNull(config.path("User").asText()),
                emptyToNull(config.path("StopSignal").asText()));
    }

    private static Stream<String> texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).map(JsonNode::asText);
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    Image pull(String reference, @Nullable RegistryCredentials credentials) {
        ImageReference.check(reference);
        BuiltInImage.of(reference)
                .ifPresentOrElse(
                        builtIn ->
                                DockerExceptionTranslator.translated(
                                        Kind.IMAGE_PULL,
                                        () -> {
                                            loader.load(builtIn);
                                            return builtIn;
                                        }),
                        () -> pull.run(reference, credentials));
        Image image = find(reference);
        if (image == null) {
            throw ContainerRuntimeException.of(
                    Kind.IMAGE_PULL, "image " + reference + " vanished after it was pulled");
        }
        return image;
    }

    Set<String> inUse() {
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () ->
                        engine.commands().listContainersCmd().withShowAll(true).exec().stream()
                                .map(Container::getImageId)
                                .collect(Collectors.toSet()));
    }

    /**
     * Returns the directory of the images, or null if it is on another host or in a virtual
     * machine.
     */
    @Nullable Path directory() {
        var named =
                DockerRuntimeInfoReader.imageDirectory(
                        DockerRuntimeHandlers.info(engine), Path.of("/etc/containerd/config.toml"));
        var path = named.isEmpty() ? null : Path.of(named);
        return path != null && Files.isDirectory(path) ? path : null;
    }

    void remove(String imageId) {
        DockerExceptionTranslator.translated(
                Kind.OTHER,
                () -> {
                    try {
                        return engine.commands().removeImageCmd(imageId).withForce(true).exec();
                    } catch (NotFoundException e) {
                        return null;
                    }
                });
    }
}
