package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.Formats;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Formats in schemas that are checked nowhere, which upstream warns of. */
final class UnknownFormats {

    private final List<String> found = new ArrayList<>();

    private UnknownFormats() {}

    static List<String> of(ObjectNode definition) {
        var formats = new UnknownFormats();
        new DefinitionSpec(definition.path("spec"))
                .schemas()
                .forEach(part -> formats.schema(part.value().path("openAPIV3Schema")));
        return List.copyOf(formats.found);
    }

    private void schema(JsonNode schema) {
        String format = schema.path("format").asString("");
        if (!format.isEmpty() && !Formats.isKnown(schema.path("type").asString(""), format)) {
            found.add(format);
        }
        SubSchemas.of(schema).forEach(this::schema);
    }
}
