package dev.kaptan.api.model.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Replays sequences of writes to built-in kinds and compares the results with upstream's field
 * manager.
 */
class BuiltInApplyTest {

    private static final Path CASES = Path.of("src/test/resources/truth/apply-builtin-cases.json");

    @TestFactory
    Stream<DynamicTest> matchesUpstreamsFieldOwnership() throws IOException {
        return Json.parse(Files.readAllBytes(CASES))
                .path("cases")
                .valueStream()
                .map(each ->
                        DynamicTest.dynamicTest(each.path("title").asString(), () -> run(each)));
    }

    private static void run(JsonNode sequence) {
        Kind kind = kind(sequence.path("kind").asString());
        ObjectNode live = null;
        for (JsonNode step : sequence.path("steps")) {
            try {
                live = write(kind, live, step.path("request"));
                assertThat(owners(live)).as(step.toString()).isEqualTo(expected(step));
                assertThat(withoutOwners(live)).isEqualTo(step.path("object"));
            } catch (ApplyConflictException | IllegalArgumentException e) {
                assertThat(step.path("error").asString("")).endsWith(e.getMessage());
            }
        }
    }

    private static Kind kind(String name) {
        return BuiltInKinds.kinds().all().stream()
                .filter(kind -> kind.kind().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static ObjectNode write(Kind kind, @Nullable ObjectNode live, JsonNode request) {
        var manager =
                new FieldManager(
                        new SingleVersionConverter(kind.apiVersion(), kind.schema()),
                        new WriteInfo(
                                request.path("manager").asString(),
                                "",
                                kind.apiVersion(),
                                "2026-01-01T00:00:00Z"));
        ObjectNode object = Json.object();
        object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        object.putObject("metadata");
        object.setAll((ObjectNode) request.path("obj").deepCopy());
        if (request.path("op").asString().equals("apply")) {
            ObjectNode before = live == null ? SampleObjects.tree("{metadata: {}}") : live;
            before.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
            return manager.apply(before, object, request.path("force").asBoolean(false));
        }
        manager.update(live, object);
        return object;
    }

    private static ArrayNode owners(ObjectNode object) {
        ArrayNode owners = Json.array();
        for (ObjectNode entry : Json.objectsAt(object, "metadata", "managedFields")) {
            owners.addObject()
                    .put("manager", entry.path("manager").asString())
                    .put("operation", entry.path("operation").asString())
                    .put("hasTime", entry.has("time"))
                    .set("fieldsV1", entry.path("fieldsV1"));
        }
        return owners;
    }

    private static ArrayNode expected(JsonNode step) {
        ArrayNode owners = Json.array();
        step.path("managedFields").forEach(owners::add);
        return owners;
    }

    private static ObjectNode withoutOwners(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        Json.ensureObject(copy, "metadata").remove("managedFields");
        return copy;
    }
}
