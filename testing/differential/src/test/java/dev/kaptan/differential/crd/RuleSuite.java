package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/** Compares the estimated cost of CEL expressions, and their results on a few objects. */
final class RuleSuite implements CrdSuite {

    private static final TestCrd CRD = new TestCrd("Rule");

    private final JsonNode file = TestCrd.resource("rules.yaml");
    private final JsonNode schema = file.required("schema");
    private final List<String> evaluated = Json.strings(file.required("evaluated"));

    @Override
    public String name() {
        return "crd rule";
    }

    @Override
    public void prepare(ApiClient server) {
        var ruled = (ObjectNode) schema.deepCopy();
        evaluated.forEach(rule ->
                ruled.withArrayProperty("x-kubernetes-validations").addObject().put("rule", rule));
        CRD.install(server, CRD.definition(ruled));
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        cases.add(cost("cost of the evaluated", schema, file.required("evaluated")));
        cases.add(cost("cost of the estimated", schema, file.required("estimated")));
        file.required("otherSchemas")
                .forEachEntry((name, other) ->
                        cases.add(
                                cost(
                                        "cost on " + name,
                                        other.required("schema"),
                                        other.required("rules"))));
        file.required("objects")
                .forEachEntry((name, spec) ->
                        cases.add(
                                new CrdCase(
                                        "results on " + name,
                                        CRD.dryCreate(spec),
                                        this::results,
                                        true)));
        return cases;
    }

    private static CrdCase cost(String name, JsonNode schema, JsonNode rules) {
        return CostProbe.batch(
                name,
                Json.strings(rules).stream()
                        .map(rule -> CostProbe.of(schema, rule, rule.contains("oldSelf.hasValue")))
                        .toList(),
                true);
    }

    /** Returns the rules that are false or fail. */
    private JsonNode results(Response response) {
        ObjectNode results = Json.object().put("code", response.code());
        for (ObjectNode cause : Json.objectsAt(response.body(), "details", "causes")) {
            String message = Json.text(cause, "message");
            String rule =
                    evaluated.stream()
                            .filter(each -> message.endsWith("rule: " + each))
                            .findFirst()
                            .orElse(message);
            results.put(rule, message.contains("failed rule: ") ? "false" : "error");
        }
        return results;
    }
}
