package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.LayerReader;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.http.DockerErrorMessages;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.tar.CompressedStreams;
import dev.kaptan.runtime.tar.SpooledArchive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads image layers from the output of {@code docker save}. The manifest that lists their order
 * comes last in the archive, so all layers are buffered on disk first.
 */
final class DockerLayerReader {

    /** Time for the engine to assemble an image before it sends anything. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final String MANIFEST = "manifest.json";
    private static final int MAX_MANIFEST_BYTES = 16 << 20;

    private final DockerEngineClient engine;

    DockerLayerReader(DockerEngineClient engine) {
        this.engine = engine;
    }

    void read(String imageId, Path work, LayerReader reader) throws IOException {
        if (engine.http().call("GET", "/images/" + imageId + "/json", null).getStatusCode()
                == 404) {
            throw ContainerRuntimeException.of(Kind.IMAGE_NOT_FOUND, "No such image: " + imageId);
        }
        var saved = work.resolve("saved");
        Files.createDirectory(saved);
        try {
            SpooledArchive archive;
            try (var stream =
                    engine.http()
                            .slowStartingStream(
                                    "GET", "/images/" + imageId + "/get", Map.of(), TIMEOUT)) {
                archive = new SpooledArchive(stream.in(), saved);
            }
            for (var layer : layers(archive)) {
                try (var content = Files.newInputStream(layer)) {
                    reader.read(CompressedStreams.decompress(content));
                }
            }
        } catch (EngineHttpException e) {
            throw ContainerRuntimeException.of(Kind.OTHER, DockerErrorMessages.message(e), e);
        } finally {
            FileTrees.delete(saved);
        }
    }

    /** Returns the layers in manifest order; identical layers may be links to one file. */
    private List<Path> layers(SpooledArchive archive) throws IOException {
        var layers = new ArrayList<Path>();
        try (var manifest = Files.newInputStream(archive.file(MANIFEST))) {
            var images = engine.json().readTree(manifest.readNBytes(MAX_MANIFEST_BYTES));
            for (var layer : images.path(0).path("Layers")) {
                layers.add(archive.file(layer.asText()));
            }
        }
        return layers;
    }
}
