package dev.kaptan.conformance;

import dev.kaptan.conformance.WebhookFixture.WebhookType;
import static dev.kaptan.conformance.WebhookFixture.allow;
import static dev.kaptan.conformance.WebhookFixture.deny;
import static dev.kaptan.conformance.WebhookFixture.rule;


import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Writes that admission webhooks refuse, or would if they answered in time. */
final class WebhookDenialScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should ";
    private static final String DRY = "?dryRun=All";
    private static final String BAD = "bad-word";
    private static final String REASON = "there is a bad word in it";

    private WebhookDenialScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(PREFIX + "be able to deny pod and configmap", WebhookDenialScenarios::objects),
                ConformanceScenario.of(PREFIX + "be able to deny attaching pod", WebhookDenialScenarios::attaching),
                ConformanceScenario.of(PREFIX + "be able to deny custom resource", WebhookDenialScenarios::custom),
                ConformanceScenario.of(PREFIX + "deny crd creation", WebhookDenialScenarios::definitions),
                ConformanceScenario.of(PREFIX + "honor timeout", WebhookDenialScenarios::timeouts),
                ConformanceScenario.of(PREFIX + "unconditionally reject operations", WebhookDenialScenarios::closed),
                ConformanceScenario.of(PREFIX + "not be able to mutate or prevent", WebhookDenialScenarios::own));
    }

    static String map(String name, String value) {
        return "{\"metadata\": {\"name\": \"%s\"}, \"data\": {\"key\": \"%s\"}}"
                .formatted(name, value);
    }

    /** Refuses objects with the bad word in them, also where they are to be deleted. */
    private static ObjectNode judge(JsonNode request) {
        String part =
                request.path("operation").asString().equals("DELETE") ? "oldObject" : "object";
        return request.path(part).toString().contains(BAD) ? deny(REASON) : allow();
    }

    private static void expectRefusal(ApiReply answer, String webhook) {
        Expect.that(answer.code() >= 400, "a refusal", answer);
        String expected =
                "admission webhook \"%s.example.com\" denied the request: %s"
                        .formatted(webhook, REASON);
        Expect.that(answer.body().path("message").asString().contains(expected), expected, answer);
    }

    /** A configuration is in force a moment after it has been written. */
    private static void awaitForce(ClusterFixture cluster, String path, String object)
            throws InterruptedException {
        ClusterFixture.await(
                "the webhook refuses what it shall",
                () -> cluster.post(path + DRY, object).code() >= 400);
    }

    private static void objects(ClusterFixture cluster) throws Exception {
        var over = new CountDownLatch(1);
        String maps = cluster.core("configmaps");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.answer("/words", WebhookDenialScenarios::judge);
            hooks.answer("/silent", request -> afterwards(over));
            hooks.register(
                    WebhookType.VALIDATING,
                    "words",
                    hooks.webhook("/words", rule("CREATE, UPDATE", "", "pods, configmaps")),
                    hooks.webhook(
                            "/silent",
                            rule("CREATE", "", "pods"),
                            "timeoutSeconds: 1",
                            "objectSelector: {matchLabels: {app: silent}}"));
            awaitForce(cluster, maps, map("test", BAD));
            expectRefusal(cluster.post(maps, map("bad", BAD)), "words");
            expectRefusal(cluster.post(cluster.core("pods"), pod(BAD)), "words");
            ApiReply hanging = cluster.post(cluster.core("pods"), pod("silent"));
            Expect.that(hanging.code() >= 400, "a refusal", hanging);
            Expect.that(hanging.text().contains("deadline"), "a time-out", hanging);
            JsonNode good = cluster.post(maps, map("good", "word")).ok();
            ((ObjectNode) good.path("data")).put("key", BAD);
            expectRefusal(cluster.put(maps + "/good", good), "words");
            expectRefusal(cluster.patch(maps + "/good", map("good", BAD)), "words");
            elsewhere(cluster);
        } finally {
            over.countDown();
        }
    }

    /** The namespace selector leaves other namespaces alone. */
    private static void elsewhere(ClusterFixture cluster) {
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

    private static ObjectNode afterwards(CountDownLatch over) {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return allow();
    }

    private static void attaching(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.answer(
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
            String attach = PodFixtures.path(cluster, "test") + "/attach?container=main&stdout=true";
            ClusterFixture.await(
                    "the webhook refuses to attach",
                    () -> cluster.post(attach, "").text().contains(REASON));
            expectRefusal(cluster.get(attach), "attach");
        }
    }

    private static void custom(ClusterFixture cluster) throws Exception {
        try (var kind = CrdFixture.define(cluster, CrdFixture.ANYTHING, "v1");
                var hooks = WebhookFixture.of(cluster)) {
            hooks.answer("/custom", WebhookDenialScenarios::judge);
            hooks.register(
                    WebhookType.VALIDATING,
                    "custom",
                    hooks.webhook("/custom", rule("'*'", kind.group(), "tests")));
            String objects = kind.path("v1");
            String bad = kind.object("v1", "bad", "\"data\": \"" + BAD + "\"");
            awaitForce(cluster, objects, bad);
            expectRefusal(cluster.post(objects, bad), "custom");
            JsonNode good = cluster.post(objects, kind.object("v1", "test", "")).ok();
            expectRefusal(
                    cluster.put(objects + "/test", ((ObjectNode) good).put("data", BAD)), "custom");
            // Only the mark that makes the webhook refuse deletions gets past it.
            String kept = objects + "/kept";
            hooks.answer(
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
                    () -> cluster.delete(kept + DRY).code() >= 400);
            expectRefusal(cluster.delete(kept), "keep");
            cluster.patch(kept, "{\"metadata\": {\"labels\": {\"free\": \"yes\"}}}").ok();
            cluster.delete(kept).ok();
        }
    }

    private static void definitions(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.answer("/definitions", request -> deny(REASON));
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
                                    CrdFixture.versions(CrdFixture.ANYTHING, "v1"));
            awaitForce(cluster, CrdFixture.DEFINITIONS, definition);
            expectRefusal(cluster.post(CrdFixture.DEFINITIONS, definition), "definitions");
            Expect.same(
                    404,
                    cluster.get(CrdFixture.DEFINITIONS + "/tests." + group).code(),
                    "the code for the definition");
        }
    }

    /** The webhook takes two seconds: longer than one, and less than ten. */
    private static void timeouts(ClusterFixture cluster) throws Exception {
        String maps = cluster.core("configmaps") + DRY;
        String rule = rule("CREATE", "", "configmaps");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.answer("/slow", request -> slow());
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

    private static void closed(ClusterFixture cluster) throws Exception {
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.register(
                    WebhookType.VALIDATING,
                    "strange",
                    hooks.strange("strange", rule("CREATE", "", "configmaps")));
            String maps = cluster.core("configmaps");
            awaitForce(cluster, maps, map("a", "b"));
            String message = cluster.post(maps, map("a", "b")).refused(500);
            String expected = "failed calling webhook \"strange.example.com\"";
            Expect.that(message.contains(expected), expected, message);
        }
    }

    /** Otherwise a bad webhook could not be removed. */
    private static void own(ClusterFixture cluster) throws Exception {
        String everything =
                rule(
                        "'*'",
                        "admissionregistration.k8s.io",
                        "validatingwebhookconfigurations, mutatingwebhookconfigurations");
        try (var hooks = WebhookFixture.of(cluster)) {
            hooks.answer("/refuse", request -> deny(REASON));
            hooks.answer(
                    "/mark",
                    request ->
                            WebhookFixture.change(
                                    "[{\"op\": \"add\", \"path\": \"/metadata/labels/marked\","
                                            + " \"value\": \"yes\"}]"));
            String maps = rule("CREATE", "", "configmaps");
            hooks.register(
                    WebhookType.VALIDATING,
                    "refuse",
                    hooks.webhook("/refuse", everything),
                    hooks.webhook("/refuse", maps).replace("name: refuse", "name: refuse-maps"));
            hooks.register(WebhookType.MUTATING, "mark", hooks.webhook("/mark", everything));
            awaitForce(cluster, cluster.core("configmaps"), map("a", "b"));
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
