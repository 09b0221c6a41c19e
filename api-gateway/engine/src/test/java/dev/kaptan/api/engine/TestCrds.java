package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.node.ObjectNode;

import java.util.function.Predicate;

/** Creates CustomResourceDefinitions for tests and waits for their state. */
final class TestCrds {

    static final String PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    private final TestServer cluster;

    TestCrds(TestServer cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the CronTab CRD from the upstream documentation under the given plural, with status
     * and scale.
     */
    static ObjectNode crd(String plural) {
        String kind = plural.equals("crontabs") ? "CronTab" : "Kind" + plural;
        return Json.parseObject(
                """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "%1$s.example.com"},
                 "spec": {"group": "example.com", "scope": "Namespaced",
                  "conversion": {"strategy": "None"},
                  "names": {"plural": "%1$s", "singular": "%2$s", "kind": "%3$s", "listKind": "%3$sList"},
                  "versions": [{"name": "v1", "served": true, "storage": true,
                   "subresources": {"status": {}, "scale": {"specReplicasPath": ".spec.replicas",
                    "statusReplicasPath": ".status.replicas", "labelSelectorPath": ".status.labelSelector"}},
                   "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                    "spec": {"type": "object", "properties": {
                     "cronSpec": {"type": "string", "description": "When it runs."},
                     "replicas": {"type": "integer"}}},
                    "status": {"type": "object", "properties": {
                     "replicas": {"type": "integer"}, "labelSelector": {"type": "string"}}}}}}}]}}
                """
                        .formatted(plural, kind.toLowerCase(java.util.Locale.ROOT), kind)
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    ObjectNode create(String plural) {
        return create(crd(plural));
    }

    ObjectNode create(ObjectNode definition) {
        return cluster.post(PATH, definition.toString());
    }

    /** Creates a CRD and waits until its objects are served. */
    ObjectNode serve(ObjectNode definition) {
        create(definition);
        return awaitCondition(Json.text(definition, "metadata", "name"), "Established");
    }

    ObjectNode awaitCondition(String name, String condition) {
        return await(name, each -> JsonStatusCondition.isTrue(each, condition));
    }

    ObjectNode await(String name, Predicate<ObjectNode> state) {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        ObjectNode definition = cluster.get(PATH + "/" + name);
        while (!state.test(definition)) {
            if (System.nanoTime() > end) {
                throw new AssertionError("still " + definition.path("status"));
            }
            Thread.onSpinWait();
            definition = cluster.get(PATH + "/" + name);
        }
        return definition;
    }

    void awaitGone(String name) {
        awaitCode(PATH + "/" + name, 404);
    }

    /** Waits until a GET returns the given status code. */
    void awaitCode(String path, int code) {
        Polling.await(path).until(() -> codeOf(path), actual -> actual == code);
    }

    int codeOf(String path) {
        try {
            return TestServer.code(cluster.send(call("GET", path, "")));
        } catch (ApiException e) {
            return e.code();
        }
    }
}
