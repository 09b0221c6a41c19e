package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.Map;

/**
 * An image without the layers that its receiver has.
 *
 * @param descriptor that of its manifest or index, as in the OCI image specification
 * @param config the digest of its configuration
 * @param blobs the files by their digests
 */
record PartialImage(ObjectNode descriptor, String config, Map<String, Path> blobs) {}
