package dev.kaptan.runtime.cri;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.cri.api.ContainerdContent.ReadContentResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.LayerReader;
import dev.kaptan.runtime.tar.CompressedStreams;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Iterator;

/**
 * Reads image layers from containerd's content store, because the CRI does not expose image
 * contents.
 */
final class ContainerdLayerReader {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The size limit for a manifest. Parsing it can take thirty times its size in memory. */
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    /** The nesting limit for image indexes that contain other indexes. */
    private static final int MAX_INDEX_DEPTH = 3;

    private final CriClient criClient;

    ContainerdLayerReader(CriClient criClient) {
        this.criClient = criClient;
    }

    /**
     * Passes each layer of an image to the reader, lowest first.
     *
     * @param work unused, because containerd can serve the layers in any order
     */
    void read(String imageId, Path work, LayerReader reader) throws IOException {
        String target = criClient.containerdImage(imageId);
        try {
            readAll(target, imageId, reader);
        } catch (StatusRuntimeException e) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER, "containerd did not return the whole image: " + e.getMessage(), e);
        }
    }

    private void readAll(@Nullable String target, String imageId, LayerReader reader)
            throws IOException {
        JsonNode manifest = target == null ? null : manifest(target, imageId, MAX_INDEX_DEPTH);
        if (manifest == null) {
            throw ContainerRuntimeException.of(Kind.IMAGE_NOT_FOUND, "No such image: " + imageId);
        }
        for (JsonNode layer : manifest.path("layers")) {
            read(
                    layer.path("digest").asText(),
                    content -> reader.read(CompressedStreams.decompress(content)));
        }
    }

    /**
     * Finds the manifest whose config digest is the image ID, searching through multi-platform
     * indexes. Returns null if there is none.
     */
    private @Nullable JsonNode manifest(String digest, String imageId, int depth)
            throws IOException {
        var found = new JsonNode[1];
        try {
            read(
                    digest,
                    content -> found[0] = JSON.readTree(content.readNBytes(MAX_MANIFEST_BYTES)));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return null; // belongs to another platform
            }
            throw e;
        }
        if (found[0].path("config").path("digest").asText().equals(imageId)) {
            return found[0];
        }
        for (JsonNode each : found[0].path("manifests")) {
            var manifest =
                    depth == 0 ? null : manifest(each.path("digest").asText(), imageId, depth - 1);
            if (manifest != null) {
                return manifest;
            }
        }
        return null;
    }

    /** Streams a blob to the reader, and cancels the transfer if the reader stops early. */
    private void read(String digest, LayerReader reader) throws IOException {
        try (var transfer = Context.current().withCancellation()) {
            Context before = transfer.attach();
            try (var content = stream(criClient.containerdContent(digest))) {
                reader.read(content);
            } finally {
                transfer.detach(before);
            }
        }
    }

    private static InputStream stream(Iterator<ReadContentResponse> parts) {
        return new SequenceInputStream(
                new Enumeration<InputStream>() {
                    @Override
                    public boolean hasMoreElements() {
                        return parts.hasNext();
                    }

                    @Override
                    public InputStream nextElement() {
                        return parts.next().getData().newInput();
                    }
                });
    }
}
