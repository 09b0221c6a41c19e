package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Stores each sample value while its CRD accepts anything, then tightens the CRD and changes the
 * value to each other one. This compares ratcheting and transition rules.
 */
final class RatchetingSuite implements CrdSuite {

    private static final TestCrd CRD = new TestCrd("Ratchet");

    @Override
    public String name() {
        return "crd ratcheting";
    }

    @Override
    public void prepare(ApiClient server) {
        CRD.install(
                server,
                CRD.definition(
                        TestCrd.yaml(
                                "{type: object, x-kubernetes-preserve-unknown-fields: true}")));
        for (SchemaSample sample : SchemaSample.ALL) {
            for (int i = 0; i < sample.values().size(); i++) {
                TestCrd.apply(
                        server,
                        CRD.path(objectName(sample, i)),
                        CRD.object(objectName(sample, i), sample.spec(sample.values().get(i))));
            }
        }
        CRD.install(server, CRD.definition(SchemaSample.combined()));
        SchemaSample first = SchemaSample.ALL.getFirst();
        var invalid =
                patch(
                        objectName(first, 0),
                        "{op: replace, path: /spec/%s, value: 1}".formatted(first.name()));
        Polling.await("the new schema").until(() -> server.send(invalid).code() == 422);
    }

    private static String objectName(SchemaSample sample, int value) {
        return sample.name().toLowerCase(Locale.ROOT) + "-" + value;
    }

    private static Request patch(String name, String operation) {
        return Request.patch(
                "json",
                CRD.path(name) + TestCrd.DRY_RUN,
                Json.array().add(TestCrd.yaml(operation)));
    }

    @Override
    public List<CrdCase> cases() {
        var cases = new ArrayList<CrdCase>();
        for (SchemaSample sample : SchemaSample.ALL) {
            for (int from = 0; from < sample.values().size(); from++) {
                for (JsonNode to : sample.values()) {
                    cases.add(change(sample, from, to));
                }
            }
        }
        return cases;
    }

    private static CrdCase change(SchemaSample sample, int from, JsonNode to) {
        String name = "%s from %s to %s".formatted(sample.name(), sample.values().get(from), to);
        var request =
                patch(
                        objectName(sample, from),
                        "{op: replace, path: /spec, value: %s}".formatted(sample.spec(to)));
        return new CrdCase(
                name,
                request,
                CrdCase::withoutMetadata,
                CrdCase.isSampled(name, sample.name().startsWith("ratchet") ? 1 : 12));
    }
}
