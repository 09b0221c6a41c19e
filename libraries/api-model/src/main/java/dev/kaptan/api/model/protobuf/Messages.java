package dev.kaptan.api.model.protobuf;

import dev.kaptan.api.model.builtin.Definitions;

import java.util.concurrent.ConcurrentHashMap;

/** Messages of the compiled index, each read on first use. */
final class Messages {

    private static final ConcurrentHashMap<String, Message> READ = new ConcurrentHashMap<>();

    private static final ConcurrentHashMap<String, Message> BY_DEFINITION =
            new ConcurrentHashMap<>();

    private Messages() {}

    static Message named(String name) {
        Message known = READ.get(name);
        if (known != null) {
            return known;
        }
        Message read = read(name);
        READ.put(name, read);
        return read;
    }

    /** As {@link #named}, for use while another message is read. */
    static Message read(String name) {
        return Message.read(name, Definitions.message(name));
    }

    /** The message of {@code io.k8s.api.core.v1.Pod} and the like. */
    static Message ofDefinition(String definition) {
        Message known = BY_DEFINITION.get(definition);
        if (known != null) {
            return known;
        }
        Message read = named(definition.replaceFirst("^io\\.k8s\\.", "k8s.io.").replace('-', '_'));
        BY_DEFINITION.put(definition, read);
        return read;
    }
}
