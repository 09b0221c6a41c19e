package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Image;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;

/** Stores simulated images by name: those on the node, and those available from the registry. */
final class InMemoryImageStore {

    private final Map<String, Image> present = new ConcurrentHashMap<>();
    private final Map<String, String> rejections = new ConcurrentHashMap<>();

    void add(String reference) {
        present.put(reference, synthesize(reference));
    }

    void failPull(String reference, String message) {
        rejections.put(reference, message);
    }

    List<Image> list() {
        return present.values().stream().distinct().toList();
    }

    @Nullable Image find(String reference) {
        Image named = present.get(reference);
        return named != null
                ? named
                : present.values().stream()
                        .filter(image -> image.id().equals(reference))
                        .findFirst()
                        .orElse(null);
    }

    Image pull(String reference) {
        if (reference.isBlank() || !reference.equals(reference.strip())) {
            throw ContainerRuntimeException.of(
                    Kind.INVALID_IMAGE_NAME,
                    "couldn't parse image reference \"%s\": invalid reference format"
                            .formatted(reference));
        }
        String rejection = rejections.get(reference);
        if (rejection != null) {
            throw ContainerRuntimeException.of(Kind.IMAGE_PULL, rejection);
        }
        return present.computeIfAbsent(reference, InMemoryImageStore::synthesize);
    }

    void remove(String imageId) {
        present.values().removeIf(image -> image.id().equals(imageId));
    }

    private static Image synthesize(String reference) {
        var checksum = new CRC32();
        checksum.update(reference.getBytes(StandardCharsets.UTF_8));
        String id = "sha256:" + "%016x".formatted(checksum.getValue()).repeat(4);
        return new Image(id, List.of(reference), List.of(), 1 << 20, null, null);
    }
}
