package dev.kaptan.conformance;

import static dev.kaptan.conformance.WebhookDenialScenarios.map;
import static dev.kaptan.conformance.WebhookFixture.allow;
import static dev.kaptan.conformance.WebhookFixture.patch;
import static dev.kaptan.conformance.WebhookFixture.rule;

import dev.kaptan.conformance.WebhookFixture.WebhookType;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Conformance tests for objects that admission webhooks mutate. */
final class MutatingWebhookScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate ";
    private static final String DRY_RUN = "?dryRun=All";

    /** A CRD schema that declares the field {@code data.first} but not {@code data.second}. */
    private static final String FIRST_FIELD_SCHEMA =
            """
            {"type": "object", "properties": {"data": {"type": "object", "properties": {
              "start": {"type": "string"}, "first": {"type": "string"}}}}}
            """;

    private MutatingWebhookScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(PREFIX + "configmap", MutatingWebhookScenarios::twice),
                ConformanceScenario.of(
                        PREFIX + "pod and apply defaults", MutatingWebhookScenarios::defaults),
                ConformanceScenario.of(
                        PREFIX + "everything except", MutatingWebhookScenarios::conditions),
                ConformanceScenario.of(
                        PREFIX + "custom resource [Conformance]", MutatingWebhookScenarios::custom),
                ConformanceScenario.of(
                        PREFIX + "custom resource with pruning", MutatingWebhookScenarios::pruned),
                ConformanceScenario.of(
                        PREFIX + "custom resource with different",
                        MutatingWebhookScenarios::versions));
    }

    private static ObjectNode add(String key) {
        return patch(
                "[{\"op\": \"add\", \"path\": \"/data/%s\", \"value\": \"yes\"}]".formatted(key));
    }

    /**
     * Registers two webhooks. One adds the field {@code first}; the other adds {@code second} if
     * {@code first} is present.
     */
    private static void registerTwo(WebhookFixture hooks, String rule) {
        hooks.handle("/first", request -> add("first"));
        hooks.handle(
                "/second",
                request -> request.at("/object/data").has("first") ? add("second") : allow());
        hooks.register(
                WebhookType.MUTATING,
                "two",
                hooks.webhook("/first", rule),
                hooks.webhook("/second", rule));
    }

    private static void awaitChange(ClusterFixture cluster, String path, String object, String key)
            throws InterruptedException {
        ClusterFixture.await(
                "the webhook changes objects",
                () -> cluster.post(path + DRY_RUN, object).body().path("data").has(key));
    }

    /** Checks that the second webhook sees the first one's changes. */
    private static void twice(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            registerTwo(hooks, rule("CREATE", "", "configmaps"));
            String maps = cluster.core("configmaps");
            awaitChange(cluster, maps, map("test", "value"), "second");
            cluster.post(maps, map("test", "value")).ok();
            Expect.same(
                    JsonTrees.tree("{\"key\": \"value\", \"first\": \"yes\", \"second\": \"yes\"}"),
                    cluster.get(maps + "/test").ok().path("data"),
                    "the data");
        }
    }

    private static void defaults(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle(
                    "/pods",
                    request ->
                            patch(
                                    """
                                    [{"op": "add", "path": "/spec/initContainers", "value": [
                                      {"name": "added", "image": "busybox:1.36"}]}]
                                    """));
            hooks.register(
                    WebhookType.MUTATING,
                    "pods",
                    hooks.webhook("/pods", rule("CREATE", "", "pods")));
            String pod =
                    """
                    {"metadata": {"name": "test"},
                     "spec": {"containers": [{"name": "main", "image": "nginx:1.27"}]}}
                    """;
            ClusterFixture.await(
                    "the webhook changes Pods",
                    () ->
                            cluster.post(cluster.core("pods") + DRY_RUN, pod)
                                    .body()
                                    .path("spec")
                                    .has("initContainers"));
            JsonNode added =
                    cluster.post(cluster.core("pods"), pod).ok().at("/spec/initContainers/0");
            Expect.same("added", added.path("name").asString(), "the container's name");
            Expect.same(
                    "File",
                    added.path("terminationMessagePolicy").asString(""),
                    "the default of the termination message's policy");
            Expect.same(
                    "/dev/termination-log",
                    added.path("terminationMessagePath").asString(""),
                    "the default of the termination message's path");
        }
    }

    private static void conditions(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/first", request -> add("first"));
            hooks.register(
                    WebhookType.MUTATING,
                    "most",
                    hooks.webhook(
                            "/first",
                            rule("CREATE", "", "configmaps"),
                            "matchConditions: [{name: skip, expression: 'object.metadata.name !="
                                    + " \"skip-me\"'}]"));
            String maps = cluster.core("configmaps");
            awaitChange(cluster, maps, map("test", "value"), "first");
            JsonNode changed = cluster.post(maps, map("test", "value")).ok().path("data");
            Expect.that(changed.has("first"), "the webhook's change", changed);
            JsonNode skipped = cluster.post(maps, map("skip-me", "value")).ok().path("data");
            Expect.that(!skipped.has("first"), "no change", skipped);
        }
    }

    private static void custom(ClusterFixture cluster) throws Exception {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1");
                var hooks = WebhookFixture.of(cluster)) {
            Expect.same(
                    JsonTrees.tree("{\"start\": \"yes\", \"first\": \"yes\", \"second\": \"yes\"}"),
                    changed(cluster, hooks, kind),
                    "the data");
        }
    }

    /** Checks that unknown fields added by webhooks are pruned. */
    private static void pruned(ClusterFixture cluster) throws Exception {
        try (var kind = CrdFixture.define(cluster, FIRST_FIELD_SCHEMA, "v1");
                var hooks = WebhookFixture.of(cluster)) {
            Expect.same(
                    JsonTrees.tree("{\"start\": \"yes\", \"first\": \"yes\"}"),
                    changed(cluster, hooks, kind),
                    "the data");
        }
    }

    private static JsonNode changed(ClusterFixture cluster, WebhookFixture hooks, CrdFixture kind)
            throws InterruptedException {
        registerTwo(hooks, rule("CREATE", kind.group(), "tests"));
        String objects = kind.path("v1");
        String object = kind.object("v1", "test", "\"data\": {\"start\": \"yes\"}");
        awaitChange(cluster, objects, object, "first");
        cluster.post(objects, object).ok();
        return cluster.get(objects + "/test").ok().path("data");
    }

    /** Checks that a webhook still mutates an object after the CRD's storage version changes. */
    private static void versions(ClusterFixture cluster) throws Exception {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1", "v2");
                var hooks = WebhookFixture.of(cluster)) {
            String objects = kind.path("v1");
            cluster.post(objects, kind.object("v1", "test", "\"data\": {\"start\": \"yes\"}")).ok();
            hooks.handle("/first", request -> add("first"));
            hooks.register(
                    WebhookType.MUTATING,
                    "first",
                    hooks.webhook("/first", rule("CREATE, UPDATE", kind.group(), "tests")));
            awaitChange(
                    cluster,
                    objects,
                    kind.object("v1", "dry", "\"data\": {\"a\": \"b\"}"),
                    "first");
            cluster.send(
                            "PATCH",
                            kind.crdPath(),
                            "application/json-patch+json",
                            ClusterFixture.JSON,
                            """
                            [{"op": "replace", "path": "/spec/versions/0/storage", "value": false},
                             {"op": "replace", "path": "/spec/versions/1/storage", "value": true}]
                            """)
                    .ok();
            for (String version : List.of("v1", "v2")) {
                String test = kind.path(version) + "/test";
                String change = "{\"data\": {\"%s\": \"yes\", \"first\": null}}".formatted(version);
                ClusterFixture.await(
                        "the object can be changed",
                        () -> cluster.patch(test, change).code() == 200);
                JsonNode data = cluster.get(test).ok().path("data");
                Expect.that(data.has(version) && data.has("first"), "both changes", data);
            }
        }
    }
}
