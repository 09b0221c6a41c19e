package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.IncludeObjectPolicy;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.table.PodRowConditions;
import dev.kaptan.api.model.table.TableConverter;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/** Renders objects as {@code meta.k8s.io/v1} PartialObjectMetadata or Table. */
final class ObjectViews {

    private static final String API_VERSION = "meta.k8s.io/v1";

    private ObjectViews() {}

    /** Returns whether list items repeat their type. As upstream, only custom resources do. */
    static boolean hasTypedListItems(Kind kind) {
        return kind.strategy().customSchema() != null;
    }

    /** Returns the object as an item of a list, without modifying it. */
    static ObjectNode listItem(Kind kind, ObjectNode object) {
        return hasTypedListItems(kind)
                ? object
                : Json.object().setAll(object).remove(List.of("apiVersion", "kind"));
    }

    static ObjectNode partialMetadata(ObjectNode object) {
        ObjectNode partial = Json.object();
        partial.put("kind", "PartialObjectMetadata").put("apiVersion", API_VERSION);
        partial.set("metadata", object.path("metadata"));
        return partial;
    }

    /** Returns a Table with one row per object. */
    static ObjectNode table(
            Kind kind,
            ObjectNode metadata,
            List<ObjectNode> objects,
            IncludeObjectPolicy include,
            Clock clock) {
        ObjectNode table = emptyTable(kind, metadata);
        ArrayNode rows = table.withArray("rows");
        objects.forEach(object -> rows.add(row(kind, object, include, clock)));
        return table;
    }

    /** Returns a Table with an empty {@code rows} array as its last field. */
    static ObjectNode emptyTable(Kind kind, ObjectNode metadata) {
        ObjectNode table = Json.object();
        table.put("kind", "Table").put("apiVersion", API_VERSION);
        table.set("metadata", metadata);
        table.set("columnDefinitions", TableConverter.columnDefinitions(kind));
        table.putArray("rows");
        return table;
    }

    static ObjectNode row(Kind kind, ObjectNode object, IncludeObjectPolicy include, Clock clock) {
        ObjectNode row = Json.object();
        row.set("cells", TableConverter.cells(kind, object, clock.instant()));
        if (kind.group().isEmpty() && kind.kind().equals("Pod")) {
            PodRowConditions.addTo(row, object);
        }
        switch (include) {
            case NONE -> {}
            case METADATA -> row.set("object", partialMetadata(object));
            case OBJECT -> row.set("object", object);
        }
        return row;
    }
}
