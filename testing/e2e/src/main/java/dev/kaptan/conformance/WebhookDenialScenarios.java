package dev.kaptan.conformance;

import static dev.kaptan.conformance.WebhookFixture.allow;
import static dev.kaptan.conformance.WebhookFixture.deny;
import static dev.kaptan.conformance.WebhookFixture.rule;

import dev.kaptan.conformance.WebhookFixture.WebhookType;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Conformance tests for requests that admission webhooks deny, and for webhook timeouts. */
final class WebhookDenialScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should ";
    private static final String DRY_RUN = "?dryRun=All";
    private static final String BAD = "bad-word";
    private static final String REASON = "there is a bad word in it";

    private WebhookDenialScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "be able to deny pod and configmap",
                        WebhookDenialScenarios::objects),
                ConformanceScenario.of(
                        PREFIX + "be able to deny attaching pod",
                        WebhookDenialScenarios::attaching),
                ConformanceScenario.of(
                        PREFIX + "be able to deny custom resource", WebhookDenialScenarios::custom),
                ConformanceScenario.of(PREFIX + "deny crd creation", WebhookDenialScenarios::crds),
                ConformanceScenario.of(PREFIX + "honor timeout", WebhookDenialScenarios::timeouts),
                ConformanceScenario.of(
                        PREFIX + "unconditionally reject operations",
                        WebhookDenialScenarios::failsClosed),
                ConformanceScenario.of(
                        PREFIX + "not be able to mutate or prevent",
                        WebhookDenialScenarios::cannotBlockConfigurations));
    }

    static String map(String name, String value) {
        return "{\"metadata\": {\"name\": \"%s\"}, \"data\": {\"key\": \"%s\"}}"
                .formatted(name, value);
    }

    /** Denies a request if its object, or the old object of a DELETE, contains {@link #BAD}. */
    private static ObjectNode review(JsonNode request) {
        String part =
                request.path("operation").asString().equals("DELETE") ? "oldObject" : "object";
        return request.path(part).toString().contains(BAD) ? deny(REASON) : allow();
    }

    private static void expectRejection(ApiReply apiReply, String webhook) {
        Expect.that(apiReply.code() >= 400, "a refusal", apiReply);
        String expected =
                "admission webhook \"%s.example.com\" denied the request: %s"
                        .formatted(webhook, REASON);
        Expect.that(
                apiReply.body().path("message").asString().contains(expected), expected, apiReply);
    }

    /**
     * Waits until the webhook denies the object; a new configuration takes effect after a delay.
     */
    private static void awaitEnforced(ClusterFixture cluster, String path, String object)
            throws InterruptedException {
        ClusterFixture.await(
                "the webhook refuses what it shall",
                () -> cluster.post(path + DRY_RUN, object).code() >= 400);
    }

    private static void objects(ClusterFixture cluster) throws Exception {
        var over = new CountDownLatch(1);
        String maps = cluster.core("configmaps");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/words", WebhookDenialScenarios::review);
            hooks.handle("/silent", request -> respondAfter(over));
            hooks.register(
                    WebhookType.VALIDATING,
                    "words",
                    hooks.webhook("/words", rule("CREATE, UPDATE", "", "pods, configmaps")),
                    hooks.webhook(
                            "/silent",
                            rule("CREATE", "", "pods"),
                            "timeoutSeconds: 1",
                            "objectSelector: {matchLabels: {app: silent}}"));
            awaitEnforced(cluster, maps, map("test", BAD));
            expectRejection(cluster.post(maps, map("bad", BAD)), "words");
            expectRejection(cluster.post(cluster.core("pods"), pod(BAD)), "words");
            ApiReply hanging = cluster.post(cluster.core("pods"), pod("silent"));
            Expect.that(hanging.code() >= 400, "a refusal", hanging);
            Expect.that(hanging.text().contains("deadline"), "a time-out", hanging);
            JsonNode good = cluster.post(maps, map("good", "word")).ok();
            ((ObjectNode) good.path("data")).put("key", BAD);
            expectRejection(cluster.put(maps + "/good", good), "words");
            expectRejection(cluster.patch(maps + "/good", map("good", BAD)), "words");
            otherNamespace(cluster);
        } finally {
            over.countDown();
        }
    }

    /** Checks that the webhook does not apply to other namespaces. */
    private static void otherNamespace(ClusterFixture cluster) {
        String other = cluster.unique("other");
        cluster.create("/api/v1/namespaces", "{metadata: {name: %s}}".formatted(other));
        try {
            cluster.post("/api/v1/namespaces/" + other + "/configmaps", map("bad", BAD)).ok();
        } finally {
            cluster.delete("/api/v1/namespaces/" + other);
        }
    }

    private static String pod(String label) {
        return """
        {"metadata": {"name": "test", "labels": {"app": "%s"}},
         "spec": {"containers": [{"name": "main", "image": "nginx:1.27"}]}}
        """
                .formatted(label);
    }

    private static ObjectNode respondAfter(CountDownLatch over) {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return allow();
    }

    private static void attaching(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle(
                    "/attach",
                    request ->
                            request.path("operation").asString().equals("CONNECT")
                                            && request.path("name").asString().equals("test")
                                    ? deny(REASON)
                                    : allow());
            hooks.register(
                    WebhookType.VALIDATING,
                    "attach",
                    hooks.webhook("/attach", rule("CONNECT", "", "pods/attach")));
            PodFixtures.create(cluster, "test", "web", PodFixtures.SPEC);
            PodFixtures.await(cluster, "test", "is ready", PodFixtures::isReady);
            String attach =
                    PodFixtures.path(cluster, "test") + "/attach?container=main&stdout=true";
            ClusterFixture.await(
                    "the webhook refuses to attach",
                    () -> cluster.post(attach, "").text().contains(REASON));
            expectRejection(cluster.get(attach), "attach");
        }
    }

    private static void custom(ClusterFixture cluster) throws Exception {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1");
                var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/custom", WebhookDenialScenarios::review);
            hooks.register(
                    WebhookType.VALIDATING,
                    "custom",
                    hooks.webhook("/custom", rule("'*'", kind.group(), "tests")));
            String objects = kind.path("v1");
            String bad = kind.object("v1", "bad", "\"data\": \"" + BAD + "\"");
            awaitEnforced(cluster, objects, bad);
            expectRejection(cluster.post(objects, bad), "custom");
            JsonNode good = cluster.post(objects, kind.object("v1", "test", "")).ok();
            expectRejection(
                    cluster.put(objects + "/test", ((ObjectNode) good).put("data", BAD)), "custom");
            // The webhook denies deleting the object until it has the label free=yes.
            String kept = objects + "/kept";
            hooks.handle(
                    "/keep",
                    request ->
                            request.path("name").asString().equals("kept")
                                            && !request.at("/oldObject/metadata/labels/free")
                                                    .asString("")
                                                    .equals("yes")
                                    ? deny(REASON)
                                    : allow());
            cluster.post(objects, kind.object("v1", "kept", "")).ok();
            hooks.register(
                    WebhookType.VALIDATING,
                    "keep",
                    hooks.webhook("/keep", rule("DELETE", kind.group(), "tests")));
            ClusterFixture.await(
                    "the webhook refuses deletions",
                    () -> cluster.delete(kept + DRY_RUN).code() >= 400);
            expectRejection(cluster.delete(kept), "keep");
            cluster.patch(kept, "{\"metadata\": {\"labels\": {\"free\": \"yes\"}}}").ok();
            cluster.delete(kept).ok();
        }
    }

    private static void crds(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/definitions", request -> deny(REASON));
            hooks.register(
                    WebhookType.VALIDATING,
                    "definitions",
                    hooks.webhook(
                            "/definitions",
                            rule("CREATE", "apiextensions.k8s.io", "'*'"),
                            "objectSelector: {matchLabels: {refuse: %s}}"
                                    .formatted(cluster.namespace())));
            String group = cluster.namespace() + ".example.com";
            String definition =
                    """
                    {"metadata": {"name": "tests.%1$s", "labels": {"refuse": "%2$s"}},
                     "spec": {"group": "%1$s", "scope": "Namespaced",
                      "names": {"plural": "tests", "singular": "test", "kind": "Test"},
                      "versions": %3$s}}
                    """
                            .formatted(
                                    group,
                                    cluster.namespace(),
                                    CrdFixture.versions(CrdFixture.PERMISSIVE_SCHEMA, "v1"));
            awaitEnforced(cluster, CrdFixture.CRDS_PATH, definition);
            expectRejection(cluster.post(CrdFixture.CRDS_PATH, definition), "definitions");
            Expect.same(
                    404,
                    cluster.get(CrdFixture.CRDS_PATH + "/tests." + group).code(),
                    "the code for the definition");
        }
    }

    /**
     * Checks that a webhook that takes 2 s times out with a 1 s limit, but not with the default 10
     * s.
     */
    private static void timeouts(ClusterFixture cluster) throws Exception {
        String maps = cluster.core("configmaps") + DRY_RUN;
        String rule = rule("CREATE", "", "configmaps");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/slow", request -> slow());
            String strict =
                    hooks.register(
                            WebhookType.VALIDATING,
                            "strict",
                            hooks.webhook("/slow", rule, "timeoutSeconds: 1"));
            ClusterFixture.await(
                    "a time-out",
                    () -> cluster.post(maps, map("a", "b")).text().contains("deadline"));
            cluster.patch(strict, ignoring(cluster, strict)).ok();
            ClusterFixture.await(
                    "failures are ignored", () -> cluster.post(maps, map("a", "b")).code() == 201);
            cluster.delete(strict).ok();
            String patient =
                    hooks.register(WebhookType.VALIDATING, "patient", hooks.webhook("/slow", rule));
            Expect.same(
                    10,
                    cluster.get(patient).ok().at("/webhooks/0/timeoutSeconds").asInt(),
                    "the default of the time-out");
            ClusterFixture.await(
                    "an answer in time", () -> cluster.post(maps, map("a", "b")).code() == 201);
        }
    }

    private static String ignoring(ClusterFixture cluster, String configuration) {
        var object = (ObjectNode) cluster.get(configuration).ok();
        ((ObjectNode) object.at("/webhooks/0")).put("failurePolicy", "Ignore");
        return JsonTrees.object().set("webhooks", object.path("webhooks")).toString();
    }

    private static ObjectNode slow() {
        try {
            TimeUnit.SECONDS.sleep(2);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return allow();
    }

    private static void failsClosed(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.register(
                    WebhookType.VALIDATING,
                    "strange",
                    hooks.untrustedWebhook("strange", rule("CREATE", "", "configmaps")));
            String maps = cluster.core("configmaps");
            awaitEnforced(cluster, maps, map("a", "b"));
            String message = cluster.post(maps, map("a", "b")).rejected(500);
            String expected = "failed calling webhook \"strange.example.com\"";
            Expect.that(message.contains(expected), expected, message);
        }
    }

    /**
     * Checks that webhooks do not apply to webhook configurations, so that a broken webhook can be
     * removed.
     */
    private static void cannotBlockConfigurations(ClusterFixture cluster) throws Exception {
        String everything =
                rule(
                        "'*'",
                        "admissionregistration.k8s.io",
                        "validatingwebhookconfigurations, mutatingwebhookconfigurations");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.handle("/refuse", request -> deny(REASON));
            hooks.handle(
                    "/mark",
                    request ->
                            WebhookFixture.patch(
                                    "[{\"op\": \"add\", \"path\": \"/metadata/labels/marked\","
                                            + " \"value\": \"yes\"}]"));
            String maps = rule("CREATE", "", "configmaps");
            hooks.register(
                    WebhookType.VALIDATING,
                    "refuse",
                    hooks.webhook("/refuse", everything),
                    hooks.webhook("/refuse", maps).replace("name: refuse", "name: refuse-maps"));
            hooks.register(WebhookType.MUTATING, "mark", hooks.webhook("/mark", everything));
            awaitEnforced(cluster, cluster.core("configmaps"), map("a", "b"));
            for (WebhookType type : WebhookType.values()) {
                String path =
                        hooks.register(
                                type,
                                "free",
                                hooks.webhook("/refuse", rule("CREATE", "", "podtemplates")));
                cluster.patch(path, "{\"metadata\": {\"labels\": {\"patched\": \"yes\"}}}").ok();
                JsonNode labels = cluster.get(path).ok().at("/metadata/labels");
                Expect.that(!labels.has("marked"), "no mark of a webhook", labels);
                cluster.delete(path).ok();
                Expect.same(404, cluster.get(path).code(), "the code after the deletion");
            }
        }
    }
}
