package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.GoArchitectures;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An image in Docker's containerd image store, where each blob is a file. */
final class ContainerdStoreImage {

    private static final String BLOBS = "/io.containerd.content.v1.content/blobs";

    private final PartialImageExporter exporter;
    private final JsonNode image;
    private final Map<String, Path> blobs = new HashMap<>();

    /**
     * @param image the engine's description
     */
    ContainerdStoreImage(PartialImageExporter exporter, JsonNode image) {
        this.exporter = exporter;
        this.image = image;
    }

    /** The API does not say where the store is: in dockerd's, the system's or Docker Desktop's. */
    @Nullable PartialImage read() throws IOException {
        var failure = new IOException("the engine's content store is in none of the usual places");
        for (var root :
                List.of(
                        exporter.engineRoot() + "/containerd/daemon",
                        "/var/lib/desktop-containerd/daemon",
                        "/var/lib/containerd")) {
            var id = image.path("Id").asText();
            try (var files =
                    new EngineFiles(
                            exporter.engine(), id, List.of(root + BLOBS), exporter.work())) {
                return read(files, root + BLOBS);
            } catch (IOException | ContainerRuntimeException elsewhere) {
                failure.addSuppressed(elsewhere);
            }
        }
        throw failure;
    }

    private @Nullable PartialImage read(EngineFiles files, String store) throws IOException {
        var manifest = parse(fetch(files, store, image.path("Descriptor")));
        if (manifest.has("manifests")) {
            manifest = parse(fetch(files, store, ofThisPlatform(manifest)));
        }
        long all = 0;
        long known = 0;
        var missing = new ArrayList<JsonNode>(List.of(manifest.path("config")));
        for (var layer : manifest.path("layers")) {
            all += layer.path("size").asLong();
            var size = exporter.known().sizeOf(PartialImageExporter.digest(layer.path("digest")));
            if (size == null) {
                missing.add(layer);
            } else {
                known += size;
            }
        }
        if (!PartialImageExporter.isWorthwhile(known, all)) {
            return null;
        }
        for (var descriptor : missing) {
            fetch(files, store, descriptor);
        }
        return new PartialImage(
                image.path("Descriptor").<ObjectNode>deepCopy(),
                manifest.at("/config/digest").asText(),
                blobs);
    }

    /** If there are several, only containerd can say which one it takes. */
    private JsonNode ofThisPlatform(JsonNode index) throws IOException {
        var architecture = GoArchitectures.architecture(System.getProperty("os.arch"));
        var found =
                index.path("manifests")
                        .valueStream()
                        .filter(each -> each.at("/platform/os").asText().equals("linux"))
                        .filter(each ->
                                each.at("/platform/architecture").asText().equals(architecture))
                        .toList();
        if (found.size() != 1) {
            throw new IOException(
                    "the image has %d manifests for %s".formatted(found.size(), architecture));
        }
        return found.getFirst();
    }

    private Path fetch(EngineFiles files, String store, JsonNode descriptor) throws IOException {
        var digest = PartialImageExporter.digest(descriptor.path("digest"));
        var file = files.blob(store, digest.replace(':', '/'), digest);
        blobs.put(digest, file);
        return file;
    }

    private JsonNode parse(Path file) throws IOException {
        return exporter.engine().json().readTree(file.toFile());
    }
}
