package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;

/** Tests what webhooks and policies see for subresources that have their own kind. */
class SubresourceAdmissionTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String POD = CORE + "pods/web";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String SCALE = DEPLOYMENTS + "/web/scale";
    private static final String NAMED = "{\"metadata\": {\"name\": \"web\"}}";
    private static final String BINDING =
            "{\"metadata\": {\"name\": \"web\"}, \"target\": {\"name\": \"n1\"}}";
    private static final String SPEC =
            "{\"containers\": [{\"name\": \"main\", \"image\": \"nginx:1.27\"}]}";
    private static final String RULES =
            """
            [{"operations": ["%s"], "apiGroups": ["*"], "apiVersions": ["v1"], "resources": ["%s"]}]
            """;

    private final RecordingWebhook hook =
            new RecordingWebhook("\"allowed\": true, \"warnings\": [\"seen\"]");
    private final TestServer cluster = hook.server();

    @BeforeEach
    void fill() {
        addPod(CORE);
        cluster.post(
                DEPLOYMENTS,
                """
                {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
                  "template": {"metadata": {"labels": {"app": "web"}}, "spec": %s}}}
                """
                        .formatted(SPEC));
    }

    private void addPod(String namespace) {
        cluster.post(namespace + "serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
        cluster.post(
                namespace + "pods", "{\"metadata\": {\"name\": \"web\"}, \"spec\": " + SPEC + "}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** A list waits until the cache has the new object. */
    private void register(String plural, String object) {
        cluster.post(API + plural, object);
        cluster.get(API + plural);
    }

    private void webhook(String type, String operation, String resource) {
        register(
                type + "webhookconfigurations",
                """
                {"metadata": {"name": "hook"}, "webhooks": [{"name": "hook.example.com",
                  "clientConfig": {"url": "https://hooks.example.com/"}, "sideEffects": "None",
                  "admissionReviewVersions": ["v1"], "rules": %s}]}
                """
                        .formatted(RULES.formatted(operation, resource)));
    }

    private void patchingWebhook(String operation, String resource, String patch) {
        String encoded = Base64.getEncoder().encodeToString(patch.getBytes(UTF_8));
        hook.respond(
                "\"allowed\": true, \"patchType\": \"JSONPatch\", \"patch\": \"" + encoded + "\"");
        webhook("mutating", operation, resource);
    }

    private void policy(String type, String operation, String resource, String spec) {
        register(
                type + "admissionpolicies",
                """
                {"metadata": {"name": "rule"}, "spec": {"matchConstraints": {"resourceRules": %s}, %s}}
                """
                        .formatted(RULES.formatted(operation, resource), spec));
        String actions = type.equals("validating") ? ", \"validationActions\": [\"Deny\"]" : "";
        register(
                type + "admissionpolicybindings",
                "{\"metadata\": {\"name\": \"rule\"}, \"spec\": {\"policyName\": \"rule\""
                        + actions
                        + "}}");
    }

    private static Call scale(String path, int replicas) {
        return call("PATCH", path, "{\"spec\": {\"replicas\": " + replicas + "}}")
                .typed("application/merge-patch+json");
    }

    private static int replicas(JsonNode object) {
        return Json.at(object, "spec", "replicas").asInt();
    }

    /** Returns the operation, resource and kind of the only review request. */
    private String onlyReview() {
        assertThat(hook.requests()).hasSize(1);
        ObjectNode request = hook.requests().getFirst();
        assertThat(Json.text(request, "name")).isEqualTo("web");
        assertThat(Json.text(request, "object", "metadata", "namespace")).isEqualTo("default");
        assertThat(request.path("kind").path("kind"))
                .isEqualTo(request.path("object").path("kind"));
        return "%s %s/%s %s/%s %s"
                .formatted(
                        Json.text(request, "operation"),
                        Json.text(request, "resource", "resource"),
                        Json.text(request, "subResource"),
                        Json.text(request, "kind", "group"),
                        Json.text(request, "kind", "version"),
                        Json.text(request, "kind", "kind"));
    }

    @ParameterizedTest
    @CsvSource({"validating", "mutating"})
    void aWebhookSeesTheScaleBeforeAndAfter(String type) {
        webhook(type, "*", "*/*");

        var response = (Document) cluster.send(scale(SCALE, 5));

        assertThat(onlyReview()).isEqualTo("UPDATE deployments/scale autoscaling/v1 Scale");
        ObjectNode request = hook.requests().getFirst();
        assertThat(Json.text(request, "options", "kind")).isEqualTo("UpdateOptions");
        assertThat(replicas(request.path("object"))).isEqualTo(5);
        assertThat(replicas(request.path("oldObject"))).isEqualTo(2);
        assertThat(Json.text(request, "oldObject", "status", "selector")).isEqualTo("app=web");
        assertThat(response.warnings()).containsExactly("seen");
    }

    @Test
    void aWebhookChangesTheReplicasOfAScale() {
        patchingWebhook(
                "UPDATE",
                "deployments/scale",
                "[{\"op\": \"replace\", \"path\": \"/spec/replicas\", \"value\": 3}]");

        assertThat(replicas(TestServer.tree(cluster.send(scale(SCALE, 50))))).isEqualTo(3);
        assertThat(replicas(cluster.get(DEPLOYMENTS + "/web"))).isEqualTo(3);
    }

    @Test
    void aMutatedScaleMustBeValid() {
        patchingWebhook(
                "UPDATE",
                "deployments/scale",
                "[{\"op\": \"replace\", \"path\": \"/spec/replicas\", \"value\": -1}]");

        assertThat(cluster.failure(scale(SCALE, 5)))
                .hasMessageStartingWith("Scale.autoscaling \"web\" is invalid");
    }

    @Test
    void aPolicyFindsNoReplicasInAScaleToZero() {
        policy(
                "validating",
                "UPDATE",
                "deployments/scale",
                """
                "validations": [{"expression": "object.kind == 'Scale' && has(object.spec.replicas)", "message": "stay up"}]
                """);

        assertThat(cluster.failure(scale(SCALE, 0))).hasMessageContaining("stay up");
        assertThat(replicas(TestServer.tree(cluster.send(scale(SCALE, 1))))).isEqualTo(1);
    }

    @Test
    void aPolicyChangesTheScaleOfACustomObjectInAnotherVersion() {
        ObjectNode definition = TestCrds.crd("crontabs");
        var versions = Json.ensureObject(definition, "spec").withArray("versions");
        versions.add(
                ((ObjectNode) versions.get(0)).deepCopy().put("name", "v2").put("storage", false));
        new TestCrds(cluster).serve(definition);
        String tabs = "/apis/example.com/v2/namespaces/default/crontabs";
        cluster.post(tabs, NAMED);
        policy(
                "mutating",
                "UPDATE",
                "crontabs/scale",
                """
                "reinvocationPolicy": "Never", "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration":
                  {"expression": "Object{spec: Object.spec{replicas: object.spec.replicas * 2}}"}}]
                """);

        cluster.send(scale(tabs + "/web/scale", 4));

        assertThat(replicas(cluster.get(tabs + "/web"))).isEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({
        "pods/web/binding, CREATE pods/binding /v1 Binding",
        "bindings, CREATE bindings/ /v1 Binding"
    })
    void aWebhookSeesABindingBeingCreated(String path, String expected) {
        webhook("validating", "*", "*/*");

        var response = (Document) cluster.send(call("POST", CORE + path, BINDING));

        assertThat(onlyReview()).isEqualTo(expected);
        assertThat(Json.text(hook.requests().getFirst(), "object", "target", "name"))
                .isEqualTo("n1");
        assertThat(hook.requests().getFirst().path("oldObject").isNull()).isTrue();
        assertThat(response.warnings()).containsExactly("seen");
    }

    @Test
    void webhookAdditionsToABindingReachThePod() {
        patchingWebhook(
                "CREATE",
                "pods/binding",
                """
                [{"op": "add", "path": "/metadata/annotations", "value": {"rack": "7"}},
                 {"op": "add", "path": "/metadata/labels", "value": {"zone": "a"}}]
                """);

        cluster.post(POD + "/binding", BINDING);

        ObjectNode pod = cluster.get(POD);
        assertThat(Json.text(pod, "metadata", "annotations", "rack")).isEqualTo("7");
        assertThat(Json.text(pod, "metadata", "labels", "zone")).isEqualTo("a");
        assertThat(Json.text(pod, "spec", "nodeName")).isEqualTo("n1");
    }

    @Test
    void aPolicyKeepsPodsFromANode() {
        policy(
                "validating",
                "CREATE",
                "pods/binding",
                "\"validations\": [{\"expression\": \"object.target.name != 'n1'\", \"message\":"
                        + " \"not there\"}]");

        assertThat(cluster.failure(call("POST", POD + "/binding", BINDING)))
                .hasMessageContaining("not there");
        assertThat(cluster.get(POD).path("spec").has("nodeName")).isFalse();
    }

    @Test
    void podSecurityDoesNotTreatBindingsOrEvictionsAsPods() {
        cluster.merge(
                "/api/v1/namespaces/default",
                "{\"metadata\": {\"labels\": {\"pod-security.kubernetes.io/warn\":"
                        + " \"restricted\"}}}");
        cluster.get("/api/v1/namespaces");

        assertThat(((Document) cluster.send(call("POST", POD + "/binding", BINDING))).warnings())
                .isEmpty();
        assertThat(((Document) cluster.send(call("POST", POD + "/eviction", NAMED))).warnings())
                .isEmpty();
    }

    /**
     * {@code kubectl drain} recognizes this error by its cause and waits for the Pod to be deleted.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pods/web/binding              | {"metadata": {"name": "web"}, "target": {"name": "n1"}}
                    pods/web/eviction             | {"metadata": {"name": "web"}}
                    serviceaccounts/default/token | {"spec": {}}
                    """)
    void nothingIsCreatedInATerminatingNamespace(String path, String body) {
        String ending = "/api/v1/namespaces/ending";
        cluster.post("/api/v1/namespaces", "{\"metadata\": {\"name\": \"ending\"}}");
        addPod(ending + "/");
        ObjectNode pod = cluster.get(ending + "/pods/web");
        cluster.delete(ending);

        var rejected = cluster.failure(call("POST", ending + "/" + path, body));

        assertThat(rejected.code()).isEqualTo(403);
        assertThat(rejected.status().details().causes())
                .extracting(Status.Cause::reason)
                .containsExactly("NamespaceTerminating");
        assertThat(cluster.get(ending + "/pods/web")).isEqualTo(pod);
    }

    @Test
    void aWebhookSeesAnEvictionBeingCreatedAndNoDeletion() {
        webhook("validating", "*", "*/*");

        cluster.post(
                POD + "/eviction",
                "{\"apiVersion\": \"policy/v1beta1\", \"metadata\": {\"name\": \"web\"}}");

        assertThat(onlyReview()).isEqualTo("CREATE pods/eviction policy/v1 Eviction");
        assertThat(cluster.failure(call("GET", POD, "")).code()).isEqualTo(404);
    }

    @Test
    void aWebhookIsToldThatAnEvictionIsADryRun() {
        webhook("validating", "CREATE", "pods/eviction");
        ObjectNode before = cluster.get(POD);

        cluster.post(
                POD + "/eviction?dryRun=All",
                "{\"metadata\": {\"name\": \"web\"}, \"deleteOptions\": {}}");

        assertThat(hook.requests().getFirst().path("dryRun").asBoolean()).isTrue();
        assertThat(Json.at(hook.requests().getFirst(), "object", "deleteOptions", "dryRun"))
                .hasToString("[\"All\"]");
        assertThat(cluster.get(POD)).isEqualTo(before);
    }

    /**
     * Operators that migrate Pods themselves respond this way, and {@code kubectl drain} retries.
     */
    @Test
    void anEvictionRejectedByAWebhookWritesNothing() {
        hook.respond("\"allowed\": false, \"status\": {\"code\": 429, \"message\": \"migrating\"}");
        webhook("validating", "CREATE", "pods/eviction");
        ObjectNode before = cluster.get(POD);

        assertThat(cluster.failure(call("POST", POD + "/eviction", NAMED)).code()).isEqualTo(429);
        assertThat(cluster.get(POD)).isEqualTo(before);
    }

    @Test
    void aWebhookChangesTheGracePeriodOfAnEviction() {
        cluster.post(POD + "/binding", BINDING);
        patchingWebhook(
                "CREATE",
                "pods/eviction",
                "[{\"op\": \"add\", \"path\": \"/deleteOptions\", \"value\":"
                        + " {\"gracePeriodSeconds\": 77}}]");

        cluster.post(POD + "/eviction", NAMED);

        assertThat(Json.at(cluster.get(POD), "metadata", "deletionGracePeriodSeconds").asInt())
                .isEqualTo(77);
    }

    @Test
    void aDeniedEvictionByAnotherNodeLeavesThePodUnchanged() {
        cluster.post(POD + "/binding", BINDING);
        ObjectNode before = cluster.get(POD);
        Call eviction = call("POST", POD + "/eviction", NAMED);

        assertThat(cluster.failure(eviction.as(User.of("system:node:n2", "system:nodes"))))
                .hasMessageContaining("can only evict pods with spec.nodeName set to itself");
        assertThat(cluster.get(POD)).isEqualTo(before);
        assertThat(
                        TestServer.code(
                                cluster.send(
                                        eviction.as(User.of("system:node:n1", "system:nodes")))))
                .isEqualTo(201);
    }

    @ParameterizedTest
    @CsvSource({"pods/web/binding", "bindings"})
    void aNodeCannotBindPods(String path) {
        Call binding = call("POST", CORE + path, BINDING);

        assertThat(cluster.failure(binding.as(User.of("system:node:n1", "system:nodes"))).code())
                .isEqualTo(403);
    }

    @Test
    void aPolicySeesTheDefaultsOfAToken() {
        policy(
                "validating",
                "CREATE",
                "serviceaccounts/token",
                """
                "validations": [{"expression": "object.spec.expirationSeconds <= 3600 && size(object.spec.audiences) == 1"}]
                """);

        ObjectNode token = cluster.post(CORE + "serviceaccounts/default/token", "{}");

        assertThat(Json.text(token, "status", "token")).isNotEmpty();
    }

    @Test
    void aWebhookShortensTheLifeOfAToken() {
        patchingWebhook(
                "CREATE",
                "serviceaccounts/token",
                "[{\"op\": \"replace\", \"path\": \"/spec/expirationSeconds\", \"value\": 600}]");

        ObjectNode token =
                cluster.post(
                        CORE + "serviceaccounts/default/token",
                        "{\"spec\": {\"expirationSeconds\": 7200}}");

        assertThat(Json.at(token, "spec", "expirationSeconds").asInt()).isEqualTo(600);
    }
}
