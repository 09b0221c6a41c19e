package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for a kind whose declaration lists immutable fields.
 *
 * @param paths dotted paths, for example {@code spec.selector}
 */
public record ImmutableFieldsStrategy(List<String> paths) implements KindStrategy {

    public ImmutableFieldsStrategy {
        paths = List.copyOf(paths);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        var errors = new FieldErrors();
        for (String path : paths) {
            String[] names = path.split("\\.");
            JsonNode value = Json.at(object, names);
            if (!SemanticEquality.isEqual(value, Json.at(old, names))) {
                errors.immutable(path, value.isString() ? value.asString() : value);
            }
        }
        return errors.causes();
    }
}
