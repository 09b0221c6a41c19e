package dev.kaptan.runtime.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;

import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.tar.TarReader;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tables of contents of an image archive. Each is a missing node if the archive lacks it.
 *
 * @param manifest {@code manifest.json}, of Docker's format
 * @param index {@code index.json}, of an OCI image layout
 */
public record ImageArchive(JsonNode manifest, JsonNode index) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_JSON_BYTES = 16 << 20;

    /** Reads an uncompressed archive up to its last entry. */
    public static ImageArchive read(InputStream archive) throws IOException {
        JsonNode manifest = MissingNode.getInstance();
        JsonNode index = MissingNode.getInstance();
        var entries = new TarReader(archive);
        for (var entry = entries.next(); entry != null; entry = entries.next()) {
            switch (entry.name()) {
                case "manifest.json", "./manifest.json" -> manifest = json(entries);
                case "index.json", "./index.json" -> index = json(entries);
                default -> {}
            }
        }
        return new ImageArchive(manifest, index);
    }

    private static JsonNode json(TarReader entries) throws IOException {
        return JSON.readTree(entries.content().readNBytes(MAX_JSON_BYTES));
    }

    /**
     * Returns the ID that the CRI gives the first image. The manifest names {@code HEX.json} or
     * {@code blobs/sha256/HEX}.
     */
    String firstId() {
        return "sha256:" + manifest.at("/0/Config").asText().replaceAll(".*/|\\.json$", "");
    }

    /** Returns an empty string if the first image has no tag. */
    String firstTag() {
        return manifest.at("/0/RepoTags/0").asText();
    }

    /** Returns the names that containerd gives the images. It prefers the index. */
    public List<String> names() {
        return (index.isMissingNode()
                        ? manifest.valueStream()
                                .flatMap(image -> image.path("RepoTags").valueStream())
                                .map(tag -> ImageReference.qualified(tag.asText()))
                        : index.path("manifests").valueStream().map(ImageArchive::name))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Returns the names under which the CRI must know an image of {@link #names}: its tag, if it
     * has one, and the digest of its manifest. The CRI looks a name with both up by the digest.
     */
    List<String> referencesOf(String name) {
        var tagged = ImageReference.qualified(ImageReference.withTag(name)).replaceFirst("@.*", "");
        var repository = tagged.replaceFirst(":[^/]*$", "");
        var digests =
                index.path("manifests")
                        .valueStream()
                        .filter(descriptor -> name(descriptor).equals(name))
                        .map(descriptor -> repository + "@" + descriptor.path("digest").asText())
                        .toList();
        // Of several manifests with one name, containerd keeps the last.
        return Stream.concat(
                        tagged.equals(repository) ? Stream.of() : Stream.of(tagged),
                        digests.reversed().stream().limit(1))
                .toList();
    }

    /** The standard annotation often holds only a tag, which is no name. */
    private static String name(JsonNode descriptor) {
        var annotations = descriptor.path("annotations");
        var standard = annotations.path("org.opencontainers.image.ref.name").asText();
        return annotations
                .path("io.containerd.image.name")
                .asText(standard.matches(".*[/:@].*") ? standard : "");
    }
}
