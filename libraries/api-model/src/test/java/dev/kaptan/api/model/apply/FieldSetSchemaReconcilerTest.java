package dev.kaptan.api.model.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.custom.NoOpRuleCompiler;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.Status.Cause;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Tests that ownership matches upstream when a list or map becomes atomic or granular. */
class FieldSetSchemaReconcilerTest {

    private static final Schema GRANULAR =
            schema("granular", "map, x-kubernetes-list-map-keys: [name]");
    private static final Schema ATOMIC = schema("atomic", "atomic");

    private static Schema schema(String mapType, String listType) {
        return CustomResourceSchema.of(
                        SampleObjects.tree(
                                """
                                type: object
                                properties:
                                  map:
                                    type: object
                                    x-kubernetes-map-type: %s
                                    properties: {a: {type: string}, b: {type: string}}
                                  list:
                                    type: array
                                    x-kubernetes-list-type: %s
                                    items:
                                      type: object
                                      required: [name]
                                      properties: {name: {type: string}, port: {type: integer}}
                                """
                                        .formatted(mapType, listType.replace(", ", "\n    "))),
                        new NoOpRuleCompiler())
                .schema();
    }

    private static FieldManager manager(Schema schema, String name) {
        return new FieldManager(
                new SingleVersionConverter("t/v1", schema),
                new WriteInfo(name, "", "t/v1", "2026-01-01T00:00:00Z"));
    }

    private static ObjectNode thing(String content) {
        return SampleObjects.tree(
                "{apiVersion: t/v1, kind: Thing, metadata: {name: t}, " + content + "}");
    }

    private static ObjectNode emptyThing() {
        return SampleObjects.tree("{apiVersion: t/v1, kind: Thing, metadata: {name: t}}");
    }

    private static ObjectNode apply(
            Schema schema, String manager, ObjectNode live, String content, boolean force) {
        return manager(schema, manager).apply(live, thing(content), force);
    }

    private static List<String> conflicts(
            Schema schema, String manager, ObjectNode live, String content) {
        return catchThrowableOfType(
                        ApplyConflictException.class,
                        () -> apply(schema, manager, live, content, false))
                .causes()
                .stream()
                .map(Cause::field)
                .toList();
    }

    private static String owned(ObjectNode object, String manager) {
        return Json.objectsAt(object, "metadata", "managedFields").stream()
                .filter(entry -> entry.path("manager").asString().equals(manager))
                .map(entry -> entry.path("fieldsV1").toString())
                .findFirst()
                .orElse("nothing");
    }

    @Test
    void theOwnerOfAPartOwnsTheWholeOnceItIsAtomic() {
        ObjectNode live = apply(GRANULAR, "one", emptyThing(), "map: {a: x}", true);
        assertThat(conflicts(ATOMIC, "two", live, "map: {b: x}")).containsExactly(".map");
        ObjectNode taken = apply(ATOMIC, "two", live, "map: {b: x}", true);
        assertThat(taken.path("map")).hasToString("{\"b\":\"x\"}");
        assertThat(owned(taken, "one")).isEqualTo("nothing");
        assertThat(owned(taken, "two")).isEqualTo("{\"f:map\":{}}");

        ObjectNode items = apply(GRANULAR, "one", emptyThing(), "list: [{name: a, port: 1}]", true);
        assertThat(conflicts(ATOMIC, "two", items, "list: [{name: b}]")).containsExactly(".list");
    }

    @Test
    void theOwnerOfTheWholeOwnsNoPartOnceItIsGranular() {
        ObjectNode live = apply(ATOMIC, "one", emptyThing(), "map: {a: x, b: x}", true);
        ObjectNode both = apply(GRANULAR, "two", live, "map: {b: z}", false);
        assertThat(both.path("map")).hasToString("{\"a\":\"x\",\"b\":\"z\"}");
        assertThat(owned(both, "one")).isEqualTo("{\"f:map\":{}}");
        assertThat(owned(both, "two")).isEqualTo("{\"f:map\":{\"f:b\":{}}}");
    }

    /** {@code kubectl create deployment} does this with {@code resources}. */
    @Test
    void theCreatorOfAnEmptyFieldDoesNotOwnWhatOthersAdd() {
        ObjectNode live = thing("map: {}");
        manager(GRANULAR, "creator").update(null, live);
        ObjectNode first = apply(GRANULAR, "two", live, "map: {a: x}", false);
        ObjectNode second = apply(GRANULAR, "two", first, "map: {a: w}", false);
        assertThat(second.path("map")).hasToString("{\"a\":\"w\"}");
        assertThat(owned(second, "creator")).isEqualTo("{\"f:map\":{}}");
    }

    /** For example, the server adds labels to a Job's template. */
    @Test
    void reapplyingAnEmptyFieldDeletesNothingInIt() {
        ObjectNode live = apply(GRANULAR, "one", emptyThing(), "map: {}", false);
        Json.ensureObject(live, "map").put("a", "the server's");
        ObjectNode again = apply(GRANULAR, "one", live, "map: {}", false);
        assertThat(again.path("map").path("a").asString("")).isEqualTo("the server's");
    }

    /** Otherwise the parts would stay with their manager and conflict forever. */
    @Test
    void updatesAlsoReconcileWithTheSchema() {
        ObjectNode live = apply(GRANULAR, "one", emptyThing(), "map: {a: x}", true);
        ObjectNode object = live.deepCopy();
        Json.ensureObject(object, "map").put("b", "x");
        manager(ATOMIC, "editor").update(live, object);
        assertThat(owned(object, "one")).isEqualTo("nothing");
        assertThat(owned(object, "editor")).isEqualTo("{\"f:map\":{}}");
    }
}
