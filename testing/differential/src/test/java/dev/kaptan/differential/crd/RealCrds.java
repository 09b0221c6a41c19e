package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Installs the CRDs of real projects, and compares how they read back and the estimated cost of
 * each of their rules.
 */
final class RealCrds implements CrdSuite {

    /** One CRD on each line, compressed with xz. */
    private static final Path FILE = Path.of("real-crds/crds.jsonl.xz");

    private final List<JsonNode> crds;

    RealCrds() throws IOException, InterruptedException {
        Process xz =
                new ProcessBuilder("xz", "--decompress", "--stdout", FILE.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (var lines = xz.inputReader(StandardCharsets.UTF_8)) {
            crds = lines.lines().map(Json::parse).toList();
        }
        if (xz.waitFor() != 0 || crds.isEmpty()) {
            throw new IOException("cannot read " + FILE);
        }
    }

    @Override
    public String name() {
        return "crd real";
    }

    @Override
    public void prepare(ApiClient server) {
        crds.forEach(crd -> server.send(Request.post(TestCrd.CRDS, crd)).orThrow());
        crds.forEach(crd -> Polling.await(nameOf(crd)).until(() -> isDiscovered(server, crd)));
    }

    /** Discovery lists a CRD once it is established, and is much smaller than the CRD. */
    private static boolean isDiscovered(ApiClient server, JsonNode crd) {
        String version =
                Json.objectsAt(crd, "spec", "versions").stream()
                        .filter(each -> each.path("served").asBoolean(false))
                        .map(each -> Json.text(each, "name"))
                        .findFirst()
                        .orElseThrow();
        JsonNode discovery =
                server.send(Request.get("/apis/" + Json.text(crd, "spec", "group") + "/" + version))
                        .body();
        return Json.objectsAt(discovery, "resources").stream()
                .anyMatch(resource ->
                        Json.text(resource, "name")
                                .equals(Json.text(crd, "spec", "names", "plural")));
    }

    private static String nameOf(JsonNode crd) {
        return Json.text(crd, "metadata", "name");
    }

    private static Request read(JsonNode crd) {
        return Request.get(TestCrd.CRDS + "/" + nameOf(crd));
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        var seen = new LinkedHashSet<CostProbe>();
        for (JsonNode crd : crds) {
            cases.add(new CrdCase(nameOf(crd), read(crd), RealCrds::specAndNames, false));
            var probes = new ArrayList<CostProbe>();
            for (JsonNode version : Json.objectsAt(crd, "spec", "versions")) {
                var root = (ObjectNode) Json.at(version, "schema", "openAPIV3Schema");
                addProbes(
                        Json.object()
                                .setAll(root)
                                .put("x-kubernetes-embedded-resource", true)
                                .put("x-kubernetes-preserve-unknown-fields", true),
                        probes);
            }
            probes.removeIf(probe -> !seen.add(probe));
            if (!probes.isEmpty()) {
                cases.add(CostProbe.batch("cost in " + nameOf(crd), probes, false));
            }
        }
        return cases;
    }

    /** Leaves out the conditions, which upstream's controllers add in any order. */
    private static JsonNode specAndNames(Response response) {
        ObjectNode crd = response.orThrow().retain("spec", "status");
        Json.ensureObject(crd, "status").retain("acceptedNames", "storedVersions");
        return crd;
    }

    private static void addProbes(JsonNode schema, List<CostProbe> probes) {
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            boolean optional = rule.path("optionalOldSelf").asBoolean(false);
            probes.add(CostProbe.of(schema, Json.text(rule, "rule"), optional));
            if (rule.has("messageExpression")) {
                probes.add(
                        CostProbe.of(
                                schema,
                                "size(" + Json.text(rule, "messageExpression") + ") > 0",
                                false));
            }
        }
        Stream.concat(
                        schema.path("properties").valueStream(),
                        Stream.of(schema.path("items"), schema.path("additionalProperties")))
                .filter(JsonNode::isObject)
                .forEach(child -> addProbes(child, probes));
    }
}
