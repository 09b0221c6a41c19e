package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.OpenApiValueFormats;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds unrecognized {@code format} values in a CRD's schemas. As upstream, they cause a warning
 * and are otherwise ignored.
 */
final class UnknownSchemaFormats {

    private final List<String> found = new ArrayList<>();

    private UnknownSchemaFormats() {}

    static List<String> of(ObjectNode crd) {
        var formats = new UnknownSchemaFormats();
        new CrdSpec(crd.path("spec"))
                .schemas()
                .forEach(part -> formats.collect(part.value().path("openAPIV3Schema")));
        return List.copyOf(formats.found);
    }

    private void collect(JsonNode schema) {
        String format = schema.path("format").asString("");
        if (!format.isEmpty()
                && !OpenApiValueFormats.isKnown(schema.path("type").asString(""), format)) {
            found.add(format);
        }
        SubSchemas.of(schema).forEach(this::collect);
    }
}
