package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.LayerReader;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.http.DockerErrorMessages;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.tar.CompressedStreams;
import dev.kaptan.runtime.tar.TarEntry;
import dev.kaptan.runtime.tar.TarReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
            var archive = new SavedImage(saved);
            try (var stream =
                    engine.http()
                            .slowStartingStream(
                                    "GET", "/images/" + imageId + "/get", Map.of(), TIMEOUT)) {
                archive.fetch(new TarReader(stream.in()));
            }
            for (var layer : archive.layers(engine)) {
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

    /**
     * The extracted files of a {@code docker save} archive. They get numeric file names, because
     * the archive's names are untrusted.
     */
    private static final class SavedImage {
        private final Path directory;
        private final Map<String, Path> files = new HashMap<>();
        private final Map<String, String> links = new HashMap<>();
        private byte[] manifest = new byte[0];

        SavedImage(Path directory) {
            this.directory = directory;
        }

        void fetch(TarReader archive) throws IOException {
            for (var entry = archive.next(); entry != null; entry = archive.next()) {
                var name = normalize(entry.name());
                if (name.equals(MANIFEST)) {
                    manifest = archive.content().readNBytes(MAX_MANIFEST_BYTES);
                } else if (entry.kind() == TarEntry.Kind.FILE) {
                    var file = directory.resolve(Integer.toString(files.size()));
                    Files.copy(archive.content(), file);
                    files.put(name, file);
                } else if (entry.kind() == TarEntry.Kind.SYMBOLIC_LINK) {
                    links.put(
                            name, normalize(Path.of(name).resolveSibling(entry.link()).toString()));
                }
            }
        }

        private static String normalize(String name) {
            return Path.of("/", name).normalize().toString().substring(1);
        }

        /** Returns the layers in manifest order; identical layers may be links to one file. */
        List<Path> layers(DockerEngineClient engine) throws IOException {
            JsonNode image = engine.json().readTree(manifest).path(0);
            var layers = new ArrayList<Path>();
            for (JsonNode layer : image.path("Layers")) {
                var name = normalize(layer.asText());
                var file = files.get(links.getOrDefault(name, name));
                if (file == null) {
                    throw new IOException("the engine saved an image without its layer " + name);
                }
                layers.add(file);
            }
            return layers;
        }
    }
}
