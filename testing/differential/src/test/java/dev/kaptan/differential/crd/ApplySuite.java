package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Applies less than before to each kind of map and list in {@code applies.yaml}, with and without
 * another manager that owns the map or list itself.
 */
final class ApplySuite implements CrdSuite {

    private static final TestCrd CRD = new TestCrd("Applied");

    private final JsonNode fields = TestCrd.resource("applies.yaml");

    @Override
    public String name() {
        return "crd apply";
    }

    @Override
    public void prepare(ApiClient server) {
        var properties = Json.object();
        fields.forEachEntry((name, field) -> properties.set(name, field.required("schema")));
        CRD.install(server, CRD.definition(TestCrd.objectOf(properties)));
        fields.forEachEntry((name, field) -> {
            var full = Json.object().set(name, field.required("before"));
            TestCrd.apply(server, CRD.path(name), CRD.object(name, full));
            var shared = name + "-shared";
            var empty = Json.object().set(name, field.required("after").get(0));
            server.send(apply(shared + "?fieldManager=other", CRD.object(shared, empty))).orThrow();
            server.send(
                            apply(
                                    shared + "?fieldManager=differential&force=true",
                                    CRD.object(shared, full)))
                    .orThrow();
        });
    }

    private static Request apply(String target, JsonNode object) {
        return Request.patch("apply", CRD.path(target), object);
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        fields.forEachEntry((name, field) -> {
            var specs = new ArrayList<JsonNode>(List.of(Json.object()));
            field.required("after").forEach(value -> specs.add(Json.object().set(name, value)));
            specs.add(Json.object().putNull(name));
            for (var target : List.of(name, name + "-shared")) {
                specs.forEach(spec -> cases.add(change(target, CRD.object(target, spec))));
                cases.add(change(target, CRD.object(target, Json.object()).without("spec")));
            }
        });
        return cases;
    }

    private static CrdCase change(String target, ObjectNode object) {
        return new CrdCase(
                target + " to " + object.get("spec"),
                apply(target + TestCrd.DRY_RUN + "&fieldManager=differential", object),
                ApplySuite::withOwners,
                true);
    }

    private static JsonNode withOwners(Response response) {
        var owners = Json.object();
        Json.objectsAt(response.body(), "metadata", "managedFields")
                .forEach(each -> owners.set(Json.text(each, "manager"), each.get("fieldsV1")));
        return ((ObjectNode) CrdCase.withoutMetadata(response)).set("owners", owners);
    }
}
