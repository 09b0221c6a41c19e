package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.OpenApiFormats;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Formats in schemas that are checked nowhere, which upstream warns of. */
final class UnknownSchemaFormats {

    private final List<String> found = new ArrayList<>();

    private UnknownSchemaFormats() {}

    static List<String> of(ObjectNode definition) {
        var formats = new UnknownSchemaFormats();
        new CrdSpec(definition.path("spec"))
                .schemas()
                .forEach(part -> formats.schema(part.value().path("openAPIV3Schema")));
        return List.copyOf(formats.found);
    }

    private void schema(JsonNode schema) {
        String format = schema.path("format").asString("");
        if (!format.isEmpty() && !OpenApiFormats.isKnown(schema.path("type").asString(""), format)) {
            found.add(format);
        }
        SubSchemas.of(schema).forEach(this::schema);
    }
}
