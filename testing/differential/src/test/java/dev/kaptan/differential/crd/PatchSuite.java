package dev.kaptan.differential.crd;

import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Sends every JSON Patch operation to every kind of location, and the other patches of {@code
 * patches.yaml}.
 */
final class PatchSuite implements CrdSuite {

    private static final TestCrd CRD = new TestCrd("Target");
    private static final String CONFIG_MAP = "/api/v1/namespaces/default/configmaps/target";

    private final JsonNode file = TestCrd.resource("patches.yaml");

    @Override
    public String name() {
        return "crd patch";
    }

    @Override
    public void prepare(ApiClient server) {
        CRD.install(server, CRD.definitionOfVersion((ObjectNode) file.required("version")));
        file.required("objects")
                .forEachEntry((name, spec) ->
                        TestCrd.apply(server, CRD.path(name), CRD.object(name, spec)));
        TestCrd.apply(
                server,
                CONFIG_MAP,
                TestCrd.yaml(
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: target}, data: {a:"
                                + " b}}"));
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        for (JsonNode operation : file.required("operations")) {
            for (JsonNode path : file.required("paths")) {
                String patch =
                        "[" + operation.toString().replace("\"PATH\"", path.toString()) + "]";
                cases.add(request("json", "free", patch, CrdCase.isSampled(patch, 4)));
            }
        }
        file.required("requests")
                .forEach(each ->
                        cases.add(
                                request(
                                        each.get(0).asString(),
                                        each.get(1).asString(),
                                        each.path(2).asString(""),
                                        true)));
        return cases;
    }

    private static CrdCase request(String type, String target, String body, boolean recorded) {
        String path =
                target.startsWith("configmap")
                        ? CONFIG_MAP + target.substring("configmap".length())
                        : CRD.path(target);
        String dry = path + (path.contains("?") ? "&" : "?") + "dryRun=All";
        var request =
                type.equals("get")
                        ? Request.get(path)
                        : new Request(
                                "PATCH",
                                dry,
                                "application/"
                                        + type
                                        + "-patch+"
                                        + (type.equals("apply") ? "yaml" : "json"),
                                "application/json",
                                body);
        return new CrdCase(
                String.join(" ", type, target, body), request, CrdCase::withoutMetadata, recorded);
    }
}
