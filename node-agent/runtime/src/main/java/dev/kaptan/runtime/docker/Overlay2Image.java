package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.kaptan.runtime.tar.SpooledArchive;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * An image in Docker's {@code overlay2} storage. A layer is a directory there, with a file in the
 * format of tar-split that has everything of the layer's archive but the contents of its files.
 *
 * @param image the engine's description
 */
record Overlay2Image(PartialImageExporter exporter, JsonNode image) {

    private static final String OCI = "application/vnd.oci.image.";

    /** The type of an entry of tar-split that stands for a file's content. */
    private static final int FILE = 1;

    /**
     * @param chain the chain ID of the OCI image specification, under which Docker stores it
     * @param knownSize null if the receiver lacks it
     */
    private record Layer(String digest, String chain, String directory, @Nullable Long knownSize) {}

    @Nullable PartialImage read() throws IOException {
        var layers = layers();
        long known =
                layers.stream()
                        .mapToLong(layer -> Objects.requireNonNullElse(layer.knownSize(), 0L))
                        .sum();
        if (!PartialImageExporter.isWorthwhile(known, image.path("Size").asLong())) {
            return null;
        }
        var id = PartialImageExporter.digest(image.path("Id"));
        var metadata = exporter.engineRoot() + "/image/overlay2";
        var missing = layers.stream().filter(layer -> layer.knownSize() == null).toList();
        var directories =
                Stream.concat(Stream.of(metadata), missing.stream().map(Layer::directory)).toList();
        var blobs = new HashMap<String, Path>();
        try (var files = new EngineFiles(exporter.engine(), id, directories, exporter.work())) {
            blobs.put(id, files.blob(metadata, "imagedb/content/" + id.replace(':', '/'), id));
            for (var layer : missing) {
                var split = "layerdb/" + layer.chain().replace(':', '/') + "/tar-split.json.gz";
                var archive = assemble(files.file(metadata, split), files.tree(layer.directory()));
                blobs.put(layer.digest(), EngineFiles.verified(archive, layer.digest()));
            }
        }
        return withManifest(id, layers, blobs);
    }

    /** Returns them lowest first. */
    private List<Layer> layers() throws IOException {
        var storage = image.at("/GraphDriver/Data");
        var directories =
                List.of(
                                (storage.path("UpperDir").asText()
                                                + ":"
                                                + storage.path("LowerDir").asText())
                                        .split(":"))
                        .reversed();
        var digests = image.at("/RootFS/Layers");
        if (directories.size() != digests.size()) {
            throw new IOException("the engine names no directory for each layer");
        }
        var layers = new ArrayList<Layer>();
        for (int i = 0; i < digests.size(); i++) {
            var digest = PartialImageExporter.digest(digests.get(i));
            var chain =
                    i == 0
                            ? digest
                            : "sha256:" + Sha256.hex(layers.getLast().chain() + " " + digest);
            layers.add(
                    new Layer(digest, chain, directories.get(i), exporter.known().sizeOf(digest)));
        }
        return layers;
    }

    private Path assemble(Path split, SpooledArchive contents) throws IOException {
        var archive = Files.createTempFile(exporter.work(), "layer", ".tar");
        try (var in = new GZIPInputStream(Files.newInputStream(split));
                var out = new BufferedOutputStream(Files.newOutputStream(archive))) {
            var entries =
                    exporter.engine().json().readerFor(JsonNode.class).<JsonNode>readValues(in);
            while (entries.hasNextValue()) {
                var entry = entries.nextValue();
                if (entry.path("type").asInt() != FILE) {
                    out.write(Base64.getDecoder().decode(entry.path("payload").asText("")));
                } else if (entry.path("size").asLong() > 0) {
                    Files.copy(contents.file(entry.path("name").asText()), out);
                }
            }
        }
        return archive;
    }

    /**
     * Docker keeps no manifest. The digest of an uncompressed layer is that in the configuration.
     */
    private PartialImage withManifest(String id, List<Layer> layers, Map<String, Path> blobs)
            throws IOException {
        var sizes = new HashMap<String, Long>();
        for (var blob : blobs.entrySet()) {
            sizes.put(blob.getKey(), Files.size(blob.getValue()));
        }
        var manifest = exporter.engine().json().createObjectNode();
        manifest.put("schemaVersion", 2).put("mediaType", OCI + "manifest.v1+json");
        manifest.set("config", descriptor("config.v1+json", id, sizes.get(id)));
        var descriptors = manifest.putArray("layers");
        for (var layer : layers) {
            var size = layer.knownSize() == null ? sizes.get(layer.digest()) : layer.knownSize();
            descriptors.add(descriptor("layer.v1.tar", layer.digest(), size));
        }
        var file = Files.writeString(exporter.work().resolve("manifest"), manifest.toString());
        var digest = "sha256:" + Sha256.hexOfFile(file);
        blobs.put(digest, file);
        return new PartialImage(
                descriptor("manifest.v1+json", digest, Files.size(file)), id, blobs);
    }

    private ObjectNode descriptor(String type, String digest, @Nullable Long size) {
        return exporter.engine()
                .json()
                .createObjectNode()
                .put("mediaType", OCI + type)
                .put("digest", digest)
                .put("size", size);
    }
}
