package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.OpenApiValueFormats;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Warns about what a CRD's schemas declare in vain. As upstream, such a CRD is still accepted. */
final class CrdSchemaWarnings {
    private static final Set<String> WITH_FORMATS = Set.of("", "string", "integer", "number");

    private final KubernetesRelease release;
    private final List<String> formats = new ArrayList<>();
    private final Set<String> sets = new TreeSet<>();

    private CrdSchemaWarnings(KubernetesRelease release) {
        this.release = release;
    }

    static List<String> of(ObjectNode crd, KubernetesRelease release) {
        var warnings = new CrdSchemaWarnings(release);
        new CrdSpec(Field.of(crd).get("spec"))
                .schemas()
                .forEach(part -> warnings.collect(part.value().get("openAPIV3Schema").value()));
        return Stream.concat(warnings.formats.stream(), warnings.sets.stream()).toList();
    }

    private void collect(JsonNode schema) {
        String format = Json.text(schema, "format");
        if (!format.isEmpty() && isUnrecognized(Json.text(schema, "type"), format)) {
            formats.add("unrecognized format \"" + format + "\"");
        }
        String items = Json.text(schema, "items", "type");
        if (Json.text(schema, "x-kubernetes-list-type").equals("set")
                && items.matches("object|array")) {
            sets.add(
                    "x-kubernetes-list-type: set for items of type \"%s\" is not supported by server-side apply or CEL validation rules"
                            .formatted(items));
        }
        SubSchemas.of(schema).forEach(this::collect);
    }

    private boolean isUnrecognized(String type, String format) {
        boolean isExamined = type.equals("string") || release.isAtLeast(KubernetesRelease.V1_36);
        return isExamined
                && !(WITH_FORMATS.contains(type) && OpenApiValueFormats.isKnown(type, format));
    }
}
