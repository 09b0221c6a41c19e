package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;
import tools.jackson.databind.node.MissingNode;

import java.util.Objects;
import java.util.function.Consumer;

/** Parses the JSON in a string of an object, such as an annotation. */
public final class EmbeddedJson {
    private EmbeddedJson() {}

    /**
     * Returns the value, or a missing node after reporting the error of Go's {@code
     * json.Unmarshal}.
     *
     * @param goType the name of the type that upstream decodes into
     */
    public static JsonNode parse(
            byte[] text, JsonNodeType type, String goType, Consumer<String> errors) {
        try {
            JsonNode value = Json.parse(text);
            if (value.isNull() || value.getNodeType() == type) {
                return value;
            }
            errors.accept(
                    Objects.requireNonNullElse(
                            GoJsonSyntaxChecker.error(text),
                            "json: cannot unmarshal %s into Go value of type %s"
                                    .formatted(TypeMismatchException.jsonType(value), goType)));
        } catch (MalformedBodyException e) {
            errors.accept(
                    Objects.requireNonNullElse(GoJsonSyntaxChecker.error(text), e.getMessage()));
        }
        return MissingNode.getInstance();
    }
}
