package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.OpenApiValueFormats;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds unrecognized {@code format} values in a CRD's schemas. As upstream, they cause a warning
 * and are otherwise ignored.
 */
final class UnknownSchemaFormats {

    private static final List<String> WITH_FORMATS = List.of("string", "integer", "number");

    private final List<String> found = new ArrayList<>();

    private UnknownSchemaFormats() {}

    static List<String> of(ObjectNode crd) {
        var formats = new UnknownSchemaFormats();
        new CrdSpec(Field.of(crd).get("spec"))
                .schemas()
                .forEach(part -> formats.collect(part.value().get("openAPIV3Schema").value()));
        return List.copyOf(formats.found);
    }

    private void collect(JsonNode schema) {
        String type = schema.path("type").asString("");
        String format = schema.path("format").asString("");
        if (!format.isEmpty()
                && WITH_FORMATS.contains(type)
                && !OpenApiValueFormats.isKnown(type, format)) {
            found.add(format);
        }
        SubSchemas.of(schema).forEach(this::collect);
    }
}
