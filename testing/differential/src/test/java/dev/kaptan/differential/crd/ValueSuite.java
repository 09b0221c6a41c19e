package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Creates objects, to compare validation, defaulting, pruning and field ownership for every schema
 * keyword and format.
 */
final class ValueSuite implements CrdSuite {

    private static final TestCrd SAMPLES = new TestCrd("Sample");
    private static final TestCrd FORMATS = new TestCrd("Format");

    private static final JsonNode ANY_VALUES =
            TestCrd.yaml(
                    """
                    [null, true, 0, -1, 1.5, 2147483648, 1.0e+30, "", a, "1", [], [null], [a, a], [{}], {}, {a: null}, {a: 1, other: 2}]
                    """);

    private final JsonNode formats = TestCrd.resource("formats.yaml");

    @Override
    public String name() {
        return "crd value";
    }

    @Override
    public void prepare(ApiClient server) {
        SAMPLES.install(server, SAMPLES.definition(SchemaSample.combined()));
        FORMATS.install(
                server,
                FORMATS.definition(
                        TestCrd.objectOf(
                                perFormat(format ->
                                        Json.object()
                                                .put("type", "string")
                                                .set("format", format)))));
    }

    private ObjectNode perFormat(Function<JsonNode, JsonNode> value) {
        ObjectNode object = Json.object();
        formats.required("formats")
                .forEach(format -> object.set(format.asString(), value.apply(format)));
        return object;
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        for (SchemaSample sample : SchemaSample.ALL) {
            sample.values().forEach(value -> cases.add(create(sample, value, 1)));
            sample.values().forEach(value -> cases.add(apply(sample, value)));
            ANY_VALUES
                    .valueStream()
                    .filter(value -> !sample.values().contains(value))
                    .forEach(value -> cases.add(create(sample, value, 20)));
        }
        formats.required("strings")
                .forEach(text ->
                        cases.add(
                                new CrdCase(
                                        "format " + text,
                                        FORMATS.dryCreate(perFormat(format -> text)),
                                        this::acceptingFormats,
                                        true)));
        return cases;
    }

    private static CrdCase create(SchemaSample sample, JsonNode value, int oneIn) {
        String name = "create " + sample.name() + " " + value;
        return new CrdCase(
                name,
                SAMPLES.dryCreate(sample.spec(value)),
                CrdCase::withoutMetadata,
                CrdCase.isSampled(name, oneIn));
    }

    private static CrdCase apply(SchemaSample sample, JsonNode value) {
        String name = "apply " + sample.name() + " " + value;
        var request =
                Request.patch(
                        "apply",
                        SAMPLES.path("new") + TestCrd.DRY_RUN + "&fieldManager=m",
                        SAMPLES.object("new", sample.spec(value)));
        return new CrdCase(name, request, ValueSuite::withOwnedFields, CrdCase.isSampled(name, 8));
    }

    private static JsonNode withOwnedFields(Response response) {
        JsonNode owned = response.body().at("/metadata/managedFields/0/fieldsV1");
        var outcome = (ObjectNode) CrdCase.withoutMetadata(response);
        return owned.isMissingNode() ? outcome : outcome.set("owned", owned);
    }

    private JsonNode acceptingFormats(Response response) {
        ObjectNode accepting = perFormat(format -> Json.object().booleanNode(true));
        Json.objectsAt(response.body(), "details", "causes")
                .forEach(cause ->
                        accepting.remove(Json.text(cause, "field").substring("spec.".length())));
        return accepting;
    }
}
