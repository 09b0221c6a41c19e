package dev.kaptan.conformance;

import static dev.kaptan.conformance.WebhookDenialScenarios.map;
import static dev.kaptan.conformance.WebhookFixture.rule;

import dev.kaptan.conformance.WebhookFixture.WebhookType;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Conformance tests for listing, updating and deleting webhook configurations, and for match
 * conditions.
 */
final class WebhookConfigurationScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] ";
    private static final String DRY_RUN = "?dryRun=All";
    private static final int COUNT = 10;
    private static final String GOOD = "matchConditions: [{name: own, expression: '%s'}]";

    private WebhookConfigurationScenarios() {}

    static List<ConformanceScenario> scenarios() {
        var scenarios = new ArrayList<ConformanceScenario>();
        scenarios.add(
                ConformanceScenario.of(
                        PREFIX + "should include webhook resources",
                        WebhookConfigurationScenarios::discovered));
        for (WebhookType type : WebhookType.values()) {
            String name = type == WebhookType.VALIDATING ? "validating" : "mutating";
            scenarios.add(
                    ConformanceScenario.of(
                            PREFIX + "listing " + name, cluster -> listed(cluster, type)));
            scenarios.add(
                    ConformanceScenario.of(
                            PREFIX + "patching/updating a " + name,
                            cluster -> changed(cluster, type)));
            scenarios.add(
                    ConformanceScenario.of(
                            PREFIX + "should be able to create and update " + name,
                            cluster -> conditions(cluster, type)));
            scenarios.add(
                    ConformanceScenario.of(
                            PREFIX + "should reject " + name,
                            cluster -> badConditions(cluster, type)));
        }
        return scenarios;
    }

    private static void discovered(ClusterFixture cluster) {
        String group = "admissionregistration.k8s.io";
        JsonNode groups = cluster.get("/apis").ok().path("groups");
        Expect.that(
                JsonTrees.strings(groups, "/name").contains(group), "the group " + group, groups);
        JsonNode versions = cluster.get("/apis/" + group).ok().path("versions");
        Expect.that(
                JsonTrees.strings(versions, "/version").contains("v1"), "the version v1", versions);
        JsonNode resources = cluster.get("/apis/" + group + "/v1").ok().path("resources");
        Expect.that(
                JsonTrees.strings(resources, "/name")
                        .containsAll(
                                List.of(
                                        "mutatingwebhookconfigurations",
                                        "validatingwebhookconfigurations")),
                "both kinds of configurations",
                resources);
    }

    /** Returns a fixture whose {@code /refuse} handler denies every request. */
    private static WebhookFixture rejectingWebhooks(ClusterFixture cluster) throws Exception {
        return WebhookFixture.of(cluster).handle("/refuse", request -> WebhookFixture.deny("no"));
    }

    private static void awaitCode(ClusterFixture cluster, boolean rejected)
            throws InterruptedException {
        ClusterFixture.await(
                rejected ? "objects are refused" : "objects are no longer refused",
                () ->
                        cluster.post(cluster.core("configmaps") + DRY_RUN, map("test", "value"))
                                                .code()
                                        >= 400
                                == rejected);
    }

    private static void listed(ClusterFixture cluster, WebhookType type) throws Exception {
        try (var hooks = rejectingWebhooks(cluster)) {
            String webhook = hooks.webhook("/refuse", rule("CREATE", "", "configmaps"));
            for (int i = 0; i < COUNT; i++) {
                hooks.register(type, "many-" + i, webhook);
            }
            String own = type.path() + "?labelSelector=conformance%3D" + cluster.namespace();
            Expect.same(
                    COUNT,
                    cluster.get(own).ok().path("items").size(),
                    "the number of configurations");
            awaitCode(cluster, true);
            cluster.delete(own).ok();
            Expect.same(0, cluster.get(own).ok().path("items").size(), "the number of those left");
            awaitCode(cluster, false);
        }
    }

    private static void changed(ClusterFixture cluster, WebhookType type) throws Exception {
        try (var hooks = rejectingWebhooks(cluster)) {
            String path =
                    hooks.register(
                            type,
                            "changed",
                            hooks.webhook("/refuse", rule("CREATE", "", "configmaps")));
            awaitCode(cluster, true);
            cluster.update(path, configuration -> operations(configuration, "UPDATE"));
            awaitCode(cluster, false);
            cluster.send(
                            "PATCH",
                            path,
                            "application/json-patch+json",
                            ClusterFixture.JSON,
                            """
                            [{"op": "replace", "path": "/webhooks/0/rules/0/operations", "value": ["CREATE"]}]
                            """)
                    .ok();
            awaitCode(cluster, true);
        }
    }

    private static void operations(ObjectNode configuration, String operation) {
        ((ObjectNode) configuration.at("/webhooks/0/rules/0"))
                .putArray("operations")
                .add(operation);
    }

    private static void conditions(ClusterFixture cluster, WebhookType type) throws Exception {
        try (var hooks = rejectingWebhooks(cluster)) {
            String first = "object.metadata.namespace == \"test\"";
            String path =
                    hooks.register(
                            type,
                            "conditions",
                            hooks.webhook(
                                    "/refuse",
                                    rule("CREATE", "", "configmaps"),
                                    GOOD.formatted(first)));
            String expression = "/webhooks/0/matchConditions/0/expression";
            Expect.same(first, cluster.get(path).ok().at(expression).asString(), "the condition");
            String second = "request.name == \"test\"";
            cluster.update(
                    path,
                    configuration ->
                            ((ObjectNode) configuration.at("/webhooks/0/matchConditions/0"))
                                    .put("expression", second));
            Expect.same(second, cluster.get(path).ok().at(expression).asString(), "the condition");
        }
    }

    private static void badConditions(ClusterFixture cluster, WebhookType type) throws Exception {
        try (var hooks = rejectingWebhooks(cluster)) {
            String webhook =
                    hooks.webhook(
                            "/refuse",
                            rule("CREATE", "", "configmaps"),
                            GOOD.formatted("... [] bad expression"));
            ApiReply apiReply =
                    cluster.send(
                            "POST",
                            type.path(),
                            "application/yaml",
                            ClusterFixture.JSON,
                            "{metadata: {name: %s}, webhooks: [%s]}"
                                    .formatted(cluster.unique("bad"), webhook));
            String message = apiReply.rejected(422);
            Expect.that(message.contains("compilation failed"), "compilation failed", message);
        }
    }
}
