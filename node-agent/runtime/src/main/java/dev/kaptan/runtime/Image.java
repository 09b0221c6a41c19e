package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * An image on this node.
 *
 * @param id the {@code sha256:...} digest of its configuration
 * @param tags tagged references in short form, such as {@code nginx:1.27}
 * @param digests references with a digest
 * @param user the image's {@code user[:group]}, as names or numbers; null for root
 * @param stopSignal null for TERM
 */
public record Image(
        String id,
        List<String> tags,
        List<String> digests,
        long sizeBytes,
        @Nullable String user,
        @Nullable String stopSignal) {

    public Image {
        ArgumentChecks.notBlank("id", id);
        tags = List.copyOf(tags);
        digests = List.copyOf(digests);
        ArgumentChecks.notNegative("sizeBytes", sizeBytes);
    }
}
