package dev.kaptan.api.model.kind;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.Consumer;

/**
 * Changes objects on their way to a client, like the {@code Decorator} of upstream's registry.
 * Patches, admission and subresources see them as they are stored.
 *
 * @param marker text without which an object's JSON needs no change, so that it is not parsed
 */
public record ReadDecorator(String marker, Consumer<ObjectNode> change) {

    public boolean mayChange(byte[] json) {
        return new String(json, ISO_8859_1).contains(marker);
    }

    /** Returns a changed copy. */
    public ObjectNode apply(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        change.accept(copy);
        return copy;
    }
}
