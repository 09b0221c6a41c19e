package dev.kaptan.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.docker.OuterEngine.KnownBlobs;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Exports an image without the layers that the receiver has (ADR 75). Docker's API exports only
 * whole images, so this reads the engine's storage, and checks each blob against its digest.
 */
record PartialImageExporter(DockerEngineClient engine, KnownBlobs known, Path work) {

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** Docker exports less than this as fast as it creates the container that reads its files. */
    private static final long MIN_SAVED_BYTES = 16 << 20;

    /** See {@link OuterEngine#saveChanges}. */
    @Nullable Path export(String reference) throws IOException {
        ImageReference.check(reference);
        var response = engine.http().call("GET", "/images/" + reference + "/json", null);
        DockerExceptionTranslator.check(Kind.OTHER, response);
        var image = engine.tree(response);
        var name = ImageReference.qualified(ImageReference.withTag(reference));
        boolean isTag =
                image.path("RepoTags")
                        .valueStream()
                        .anyMatch(tag -> ImageReference.qualified(tag.asText()).equals(name));
        if (!isTag || image.path("Size").asLong() < MIN_SAVED_BYTES || engine.isPodman()) {
            return null;
        }
        var partial = read(image);
        return partial == null ? null : write(partial, name);
    }

    private @Nullable PartialImage read(JsonNode image) throws IOException {
        if (image.has("Descriptor")) {
            return new ContainerdStoreImage(this, image).read();
        }
        return image.at("/GraphDriver/Name").asText().equals("overlay2")
                ? new Overlay2Image(this, image).read()
                : null;
    }

    /** Returns whether leaving out so many bytes of an image is faster than exporting it all. */
    static boolean isWorthwhile(long knownBytes, long allBytes) {
        return knownBytes >= Math.max(MIN_SAVED_BYTES, allBytes / 2);
    }

    /** Returns a digest that is safe as a part of a path. */
    static String digest(JsonNode text) throws IOException {
        if (!DIGEST.matcher(text.asText()).matches()) {
            throw new IOException("the engine names a blob without its SHA-256");
        }
        return text.asText();
    }

    /** Returns the directory of the engine's data on its machine. */
    String engineRoot() {
        return engine.description().path("DockerRootDir").asText();
    }

    private Path write(PartialImage image, String name) throws IOException {
        image.descriptor().putObject("annotations").put("io.containerd.image.name", name);
        var index = engine.json().createObjectNode().put("schemaVersion", 2);
        index.putArray("manifests").add(image.descriptor());
        var manifest = engine.json().createArrayNode();
        manifest.addObject().put("Config", pathOf(image.config())).putArray("RepoTags").add(name);
        var file = work.resolve("image.tar");
        try (var tar =
                new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            add(tar, "oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}");
            add(tar, "index.json", index.toString());
            add(tar, "manifest.json", manifest.toString());
            for (var blob : image.blobs().entrySet()) {
                begin(tar, pathOf(blob.getKey()), Files.size(blob.getValue()));
                Files.copy(blob.getValue(), tar);
                tar.closeArchiveEntry();
            }
        }
        return file;
    }

    private static String pathOf(String digest) {
        return "blobs/" + digest.replace(':', '/');
    }

    private static void add(TarArchiveOutputStream tar, String name, String text)
            throws IOException {
        var bytes = text.getBytes(UTF_8);
        begin(tar, name, bytes.length);
        tar.write(bytes);
        tar.closeArchiveEntry();
    }

    private static void begin(TarArchiveOutputStream tar, String name, long size)
            throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setSize(size);
        tar.putArchiveEntry(entry);
    }
}
