package dev.kaptan.api.engine.registry;

import tools.jackson.databind.node.ObjectNode;

/**
 * A parsed object in its served version, with its store revision.
 *
 * @param object includes the resourceVersion; the holder may modify it
 * @param revision the store revision of its last write
 */
public record StoredObject(ObjectNode object, long revision) {}
