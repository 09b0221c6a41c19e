package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;

import java.util.concurrent.ConcurrentHashMap;

/** The protobuf message types of the built-in kinds, each loaded from the jar on first use. */
final class MessageTypeRegistry {

    private static final ConcurrentHashMap<String, MessageType> BY_NAME = new ConcurrentHashMap<>();

    private static final ConcurrentHashMap<String, MessageType> BY_DEFINITION =
            new ConcurrentHashMap<>();

    private MessageTypeRegistry() {}

    static MessageType forName(String name) {
        MessageType known = BY_NAME.get(name);
        if (known != null) {
            return known;
        }
        MessageType read = read(name);
        BY_NAME.put(name, read);
        return read;
    }

    /**
     * Like {@link #forName}, but bypasses the cache, for use while another message type is being
     * loaded.
     */
    static MessageType read(String name) {
        return MessageType.read(name, OpenApiDefinitions.message(name));
    }

    /** Returns the message type of a definition such as {@code io.k8s.api.core.v1.Pod}. */
    static MessageType forDefinition(String definition) {
        MessageType known = BY_DEFINITION.get(definition);
        if (known != null) {
            return known;
        }
        MessageType read =
                forName(definition.replaceFirst("^io\\.k8s\\.", "k8s.io.").replace('-', '_'));
        BY_DEFINITION.put(definition, read);
        return read;
    }
}
