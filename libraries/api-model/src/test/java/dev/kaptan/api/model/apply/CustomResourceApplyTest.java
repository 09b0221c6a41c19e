package dev.kaptan.api.model.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.apply.FieldManager.WriteInfo;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.custom.NoOpRuleCompiler;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.JsonPatch;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replays sequences of writes to a custom resource and compares the results with upstream's API
 * server.
 */
class CustomResourceApplyTest {

    private static final Path FIXTURES = Path.of("src/test/resources/truth");
    private static final String API_VERSION = "t.example.com/v1";
    private static final String TIME = "2026-01-01T00:00:00Z";

    /** Sequences in which upstream leaves a null that no manager applied. */
    private static final Map<String, String> KNOWN_DIFFERENCES =
            Map.of(
                    "empty set stays after another manager",
                    "giving up the last element makes the set null, which validation then refuses;"
                            + " ours removes the field",
                    "empty object, empty list, empty map",
                    "giving up three empty fields makes the whole spec null, with the defaults of"
                            + " others; ours keeps them");

    private final CustomResourceSchema custom =
            CustomResourceSchema.of(
                    (ObjectNode) read("apply-cases-schema.json").path("schema"),
                    new NoOpRuleCompiler());
    private final Schema schema = custom.schema();

    private static JsonNode read(String file) {
        try {
            return Json.parse(Files.readAllBytes(FIXTURES.resolve(file)));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @TestFactory
    Stream<DynamicTest> matchesUpstreamsFieldOwnership() {
        return read("apply-cases.json")
                .path("cases")
                .valueStream()
                .filter(each -> each.path("steps").path(0).path("request").has("kind"))
                .filter(each -> !KNOWN_DIFFERENCES.containsKey(each.path("title").asString()))
                .map(each ->
                        DynamicTest.dynamicTest(each.path("title").asString(), () -> run(each)));
    }

    private void run(JsonNode sequence) {
        ObjectNode live = null;
        for (JsonNode step : sequence.path("steps")) {
            JsonNode request = step.path("request");
            JsonNode expected = step.path("response");
            try {
                ObjectNode written = write(live, request);
                List<Cause> causes = custom.check(written, live).causes();
                if (!causes.isEmpty()) {
                    assertThat(Set.copyOf(causes)).isEqualTo(causes(expected));
                    continue;
                }
                assertThat(step.path("code").asInt()).as(step.toString()).isLessThan(300);
                assertThat(
                                written.path("spec")
                                        .equals(FieldComparison.BY_VALUE, expected.path("spec")))
                        .as("%s became %s", expected.path("spec"), written.path("spec"))
                        .isTrue();
                assertThat(owners(written)).isEqualTo(owners(expected));
                live = request.path("options").has("dryRun") ? live : written;
            } catch (ApplyConflictException e) {
                assertThat(e).hasMessage(expected.path("message").asString());
                assertThat(Set.copyOf(e.causes())).isEqualTo(causes(expected));
            } catch (IllegalArgumentException e) {
                assertThat(expected.path("message").asString())
                        .contains(String.valueOf(e.getMessage()).replaceAll(", got \\{.*", ""));
            }
        }
    }

    private ObjectNode write(@Nullable ObjectNode live, JsonNode request) {
        String name = request.path("fieldManager").asString("");
        String part = request.path("options").path("sub").asString("");
        var writer = new WriteInfo(name.isEmpty() ? "probe" : name, part, API_VERSION, TIME);
        var manager = new FieldManager(new SingleVersionConverter(API_VERSION, schema), writer);
        ObjectNode body = body(request);
        if (request.path("kind").asString().equals("apply")) {
            boolean force = request.path("options").path("force").asString("").equals("true");
            ObjectNode applied =
                    manager.apply(live == null ? body(Json.object()) : live, body, force);
            custom.applyDefaults(applied);
            return applied;
        }
        ObjectNode object =
                switch (request.path("kind").asString()) {
                    case "merge" -> merged(Objects.requireNonNull(live), request);
                    case "json" ->
                            (ObjectNode)
                                    JsonPatch.apply(
                                            Objects.requireNonNull(live), request.path("patch"));
                    default -> body;
                };
        custom.prune(object);
        custom.applyDefaults(object);
        manager.update(live, object);
        return object;
    }

    private static ObjectNode merged(ObjectNode live, JsonNode request) {
        ObjectNode patch = Json.object();
        for (String field : List.of("spec", "status")) {
            if (request.has(field)) {
                patch.set(field, request.path(field));
            }
        }
        return (ObjectNode) MergePatch.apply(live, patch);
    }

    private static ObjectNode body(JsonNode request) {
        ObjectNode body = Json.object();
        body.put("apiVersion", API_VERSION).put("kind", "Thing");
        ObjectNode metadata = body.putObject("metadata").put("name", "c");
        if (request.path("options").path("meta") instanceof ObjectNode more) {
            metadata.setAll(more);
        }
        for (String field : List.of("spec", "status")) {
            if (request.has(field)) {
                body.set(field, request.path(field).deepCopy());
            }
        }
        return body;
    }

    /** Returns the managed fields, with each timestamp reduced to whether it is present. */
    private static Set<List<Object>> owners(JsonNode object) {
        JsonNode entries =
                object.has("managedFields")
                        ? object.path("managedFields")
                        : Json.at(object, "metadata", "managedFields");
        return entries.valueStream()
                .map(entry ->
                        List.<Object>of(
                                entry.path("manager"),
                                entry.path("operation"),
                                entry.path("apiVersion"),
                                entry.path("fieldsV1"),
                                entry.has("time")))
                .collect(java.util.stream.Collectors.toSet());
    }

    private static Set<Cause> causes(JsonNode status) {
        return status.path("details")
                .path("causes")
                .valueStream()
                .map(cause ->
                        new Cause(
                                cause.path("reason").asString(),
                                cause.path("message").asString(),
                                cause.path("field").asString()))
                .collect(java.util.stream.Collectors.toSet());
    }
}
