package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;

import java.util.concurrent.ConcurrentHashMap;

/** Messages of the compiled index, each read on first use. */
final class MessageTypeRegistry {

    private static final ConcurrentHashMap<String, MessageType> READ = new ConcurrentHashMap<>();

    private static final ConcurrentHashMap<String, MessageType> BY_DEFINITION =
            new ConcurrentHashMap<>();

    private MessageTypeRegistry() {}

    static MessageType named(String name) {
        MessageType known = READ.get(name);
        if (known != null) {
            return known;
        }
        MessageType read = read(name);
        READ.put(name, read);
        return read;
    }

    /** As {@link #named}, for use while another message is read. */
    static MessageType read(String name) {
        return MessageType.read(name, OpenApiDefinitions.message(name));
    }

    /** The message of {@code io.k8s.api.core.v1.Pod} and the like. */
    static MessageType ofDefinition(String definition) {
        MessageType known = BY_DEFINITION.get(definition);
        if (known != null) {
            return known;
        }
        MessageType read = named(definition.replaceFirst("^io\\.k8s\\.", "k8s.io.").replace('-', '_'));
        BY_DEFINITION.put(definition, read);
        return read;
    }
}
