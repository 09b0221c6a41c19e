package dev.kaptan.differential.crd;

import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Creates CRDs with each value of each schema keyword at each kind of place, to compare which are
 * accepted and how they read back.
 */
final class CrdValidationSuite implements CrdSuite {

    private static final TestCrd CRD = new TestCrd("Definition");

    @Override
    public String name() {
        return "crd definition";
    }

    @Override
    public List<CrdCase> cases() {
        JsonNode file = TestCrd.resource("keywords.yaml");
        var cases = new ArrayList<CrdCase>();
        file.required("places")
                .forEachEntry((name, place) ->
                        file.required("keywords")
                                .forEachEntry((keyword, values) ->
                                        values.forEach(value ->
                                                cases.add(
                                                        create(
                                                                name + " " + keyword + " " + value,
                                                                place,
                                                                keyword,
                                                                value)))));
        return cases;
    }

    private static CrdCase create(String name, JsonNode place, String keyword, JsonNode value) {
        String at = place.required("at").asString();
        JsonNode schema = place.required("schema").deepCopy();
        ((ObjectNode) schema.at(at)).set(keyword, value);
        ObjectNode version = ((ObjectNode) place.deepCopy()).retain("subresources");
        version.putObject("schema").set("openAPIV3Schema", schema);
        var request =
                Request.post(TestCrd.CRDS + TestCrd.DRY_RUN, CRD.definitionOfVersion(version));
        return new CrdCase(
                name,
                request,
                response -> withOnlyThePlace(response, at),
                CrdCase.isSampled(name, 16));
    }

    private static JsonNode withOnlyThePlace(Response response, String at) {
        ObjectNode outcome = response.outcome();
        return response.isSuccess()
                ? outcome.set(
                        "object",
                        response.body().at("/spec/versions/0/schema/openAPIV3Schema" + at))
                : outcome;
    }
}
