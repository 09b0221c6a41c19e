package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Uses in-memory webhooks; the gateway's {@code AdmissionWebhooksTest} uses real ones. */
class AdmissionWebhookTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String MUTATING = API + "mutatingwebhookconfigurations";
    private static final String VALIDATING = API + "validatingwebhookconfigurations";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String ALLOWED = "\"allowed\": true";

    private final Clock clock = Clock.systemUTC();
    private final KeyValueStore store = new InMemoryKeyValueStore(clock);

    /** Maps each webhook path to a function from the review request to the response fields. */
    private final Map<String, Function<ObjectNode, String>> webhooks = new ConcurrentHashMap<>();

    private final List<ObjectNode> requests = Collections.synchronizedList(new ArrayList<>());
    private TestServer cluster = start();

    private TestServer start() {
        return new TestServer(
                clock,
                store,
                AdmissionConfig.BUILT_IN,
                (endpoint, json, timeout) -> {
                    ObjectNode review = Json.parseObject(json);
                    requests.add(review);
                    ObjectNode request = Json.ensureObject(review, "request");
                    String response = webhooks.get(endpoint.uri().getPath()).apply(request);
                    String uid = Json.text(request, "uid");
                    return (response.startsWith("{")
                                    ? response
                                    : """
                                    {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                                     "response": {"uid": "%s", %s}}
                                    """
                                            .formatted(uid, response))
                            .getBytes(UTF_8);
                });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns a webhook for ConfigMaps, unless {@code further} specifies other rules. */
    private static String webhook(String name, String further) {
        String rules =
                """
                "rules": [{"operations": ["*"], "apiGroups": [""], "apiVersions": ["v1"],
                  "resources": ["configmaps"]}]
                """;
        return """
        {"name": "%1$s.example.com", "clientConfig": {"url": "https://hooks.example.com/%1$s"},
         "sideEffects": "None", "admissionReviewVersions": ["v1"]%2$s%3$s}
        """
                .formatted(
                        name,
                        further.contains("\"rules\"") ? "" : ", " + rules,
                        further.isEmpty() ? "" : ", " + further);
    }

    private void configure(String kind, String name, String... hooks) {
        cluster.post(
                kind,
                "{\"metadata\": {\"name\": \"%s\"}, \"webhooks\": [%s]}"
                        .formatted(name, String.join(",", hooks)));
        awaitCacheSync();
    }

    /** A list waits until the watch cache, from which webhooks are read, has caught up. */
    private void awaitCacheSync() {
        cluster.get(MUTATING);
        cluster.get(VALIDATING);
        cluster.get("/api/v1/namespaces");
    }

    private static Call map(String name) {
        return call("POST", MAPS, "{\"metadata\": {\"name\": \"" + name + "\"}}");
    }

    private static String patch(String operations) {
        String encoded = Base64.getEncoder().encodeToString(operations.getBytes(UTF_8));
        return ALLOWED + ", \"patchType\": \"JSONPatch\", \"patch\": \"" + encoded + "\"";
    }

    private static String added(String key, String value) {
        return patch(
                """
                [{"op": "add", "path": "/data", "value": {"%s": "%s"}}]
                """
                        .formatted(key, value));
    }

    private List<String> reviewedNames() {
        return requests.stream().map(each -> Json.text(each, "request", "name")).toList();
    }

    @Test
    void sendsUpstreamsReviewFormatAndAppliesTheResponse() {
        webhooks.put("/m", review -> added("a", "b"));
        configure(MUTATING, "m", webhook("m", "\"timeoutSeconds\": 3"));

        var created =
                TestServer.tree(
                        cluster.send(
                                call(
                                        "POST",
                                        MAPS + "?fieldManager=me&fieldValidation=Strict",
                                        "{\"metadata\": {\"name\": \"x\"}}")));

        assertThat(Json.text(created, "data", "a")).isEqualTo("b");
        ObjectNode query = requests.getFirst();
        ObjectNode request = Json.ensureObject(query, "request");
        assertThat(Json.text(request, "uid")).hasSize(36);
        assertThat(Json.text(request, "object", "metadata", "name")).isEqualTo("x");
        request.remove(List.of("uid", "object"));
        assertThat(query)
                .isEqualTo(
                        Json.parse(
                                """
                                {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "request": {
                                  "kind": {"group": "", "version": "v1", "kind": "ConfigMap"},
                                  "resource": {"group": "", "version": "v1", "resource": "configmaps"},
                                  "requestKind": {"group": "", "version": "v1", "kind": "ConfigMap"},
                                  "requestResource": {"group": "", "version": "v1", "resource": "configmaps"},
                                  "name": "x", "namespace": "default", "operation": "CREATE",
                                  "userInfo": {"username": "admin",
                                    "groups": ["system:masters", "system:authenticated"]},
                                  "oldObject": null, "dryRun": false,
                                  "options": {"kind": "CreateOptions", "apiVersion": "meta.k8s.io/v1",
                                    "fieldManager": "me", "fieldValidation": "Strict"}}}
                                """));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"code\": 403, \"message\": \"no way\" | 403 | : no way",
                "\"code\": 200, \"reason\": \"Gone\" | 400 | : Gone",
                "\"status\": \"Success\" | 400 | ~ without explanation~"
            })
    void rejectsWithUpstreamsMessages(String status, int code, String why) {
        webhooks.put("/v", review -> "\"allowed\": false, \"status\": {" + status + "}");
        configure(VALIDATING, "v", webhook("v", "\"failurePolicy\": \"Ignore\""));

        var failure = cluster.failure(map("x"));

        assertThat(failure)
                .hasMessage("admission webhook \"v.example.com\" denied the request" + why);
        assertThat(failure.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{} | received invalid webhook response: webhook response was absent",
                "{\"response\": {\"uid\": \"1\"}} | received invalid webhook response: expected"
                        + " response.uid=",
                "\"allowed\": true, \"patch\": \"W10=\" | received invalid webhook response:"
                        + " webhook returned response.patch but not response.patchType",
                "{nonsense | failed to call webhook: couldn't get version/kind; json parse error:"
            })
    void aMalformedResponseFailsOnlyWithFailurePolicyFail(String response, String output) {
        webhooks.put("/m", review -> response);
        configure(MUTATING, "m", webhook("m", "\"failurePolicy\": \"Ignore\""));
        assertThat(TestServer.code(cluster.send(map("x")))).isEqualTo(201);

        configure(MUTATING, "n", webhook("m", ""));

        var failure = cluster.failure(map("y"));
        assertThat(failure)
                .hasMessageStartingWith(
                        "Internal error occurred: failed calling webhook \"m.example.com\": "
                                + output);
        assertThat(failure.code()).isEqualTo(500);
    }

    @Test
    void auditsWebhooksThatFailedOpen() {
        for (String path : List.of("/m", "/v")) {
            webhooks.put(
                    path,
                    review -> {
                        throw new WebhookCallException("gone");
                    });
        }
        configure(MUTATING, "m", webhook("m", "\"failurePolicy\": \"Ignore\""));
        configure(VALIDATING, "v", webhook("v", "\"failurePolicy\": \"Ignore\""));

        var audited = new AuditAnnotations();
        audited.during(() -> cluster.send(map("x")));

        assertThat(audited.values())
                .containsEntry(
                        "failed-open.mutation.webhook.admission.k8s.io/round_0_index_0",
                        "m.example.com")
                .containsEntry(
                        "failed-open.validating.webhook.admission.k8s.io/round_0_index_0",
                        "v.example.com");
    }

    @Test
    void namesTheServiceThatIsMissing() {
        String hook =
                webhook("v", "")
                        .replace(
                                "\"url\": \"https://hooks.example.com/v\"",
                                "\"service\": {\"name\": \"s\", \"namespace\": \"n\", \"path\":"
                                        + " \"/v\"}");
        configure(VALIDATING, "v", hook);

        assertThat(cluster.failure(map("x")))
                .hasMessage(
                        "Internal error occurred: failed calling webhook \"v.example.com\": failed"
                                + " to call webhook: Post \"https://s.n.svc:443/v?timeout=10s\":"
                                + " service \"s\" not found");
    }

    @Test
    void matchesBySelectorsAndConditions() {
        webhooks.put("/v", review -> "\"allowed\": false");
        configure(
                VALIDATING,
                "v",
                webhook(
                        "v",
                        """
                        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}},
                        "objectSelector": {"matchExpressions": [{"key": "free", "operator": "DoesNotExist"}]},
                        "matchConditions": [{"name": "others", "expression": "object.metadata.name != 'x'"}]
                        """));

        cluster.send(map("x"));
        cluster.send(
                call("POST", MAPS, "{\"metadata\":{\"name\":\"y\",\"labels\":{\"free\":\"\"}}}"));
        cluster.send(
                call(
                        "POST",
                        "/api/v1/namespaces/kube-system/configmaps",
                        "{\"metadata\":{\"name\":\"z\"}}"));
        assertThat(requests).isEmpty();
        assertThat(cluster.failure(map("y")).code()).isEqualTo(400);
    }

    @Test
    void reinvokesWebhooksAfterLaterMutations() {
        webhooks.put(
                "/first",
                request -> {
                    boolean done = !Json.text(request, "object", "data", "b").isEmpty();
                    return done
                            ? patch("[{\"op\":\"add\",\"path\":\"/data/a\",\"value\":\"saw b\"}]")
                            : ALLOWED;
                });
        webhooks.put("/second", review -> added("b", "1"));
        configure(
                MUTATING,
                "m",
                webhook("first", "\"reinvocationPolicy\": \"IfNeeded\""),
                webhook("second", ""));

        var created = TestServer.tree(cluster.send(map("x")));

        assertThat(created.path("data")).isEqualTo(Json.parse("{\"a\": \"saw b\", \"b\": \"1\"}"));
        assertThat(requests).hasSize(3);
    }

    @Test
    void callsWebhooksWithAnEquivalentVersion() {
        webhooks.put(
                "/m",
                review ->
                        patch(
                                "[{\"op\":\"replace\",\"path\":\"/spec/targetCPUUtilizationPercentage\",\"value\":70}]"));
        String rules =
                """
                "rules": [{"operations": ["CREATE"], "apiGroups": ["autoscaling"], "apiVersions": ["v1"],
                  "resources": ["horizontalpodautoscalers"]}]
                """;
        configure(MUTATING, "m", webhook("m", rules));
        String scaler =
                """
                {"metadata": {"name": "%s"}, "spec": {"maxReplicas": 2,
                  "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "d"},
                  "metrics": [{"type": "Resource", "resource": {"name": "cpu",
                    "target": {"type": "Utilization", "averageUtilization": 50}}}]}}
                """;
        String scalers = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";

        var created = cluster.post(scalers, scaler.formatted("x"));

        assertThat(
                        created.path("spec")
                                .path("metrics")
                                .path(0)
                                .path("resource")
                                .path("target")
                                .path("averageUtilization")
                                .asInt())
                .isEqualTo(70);
        ObjectNode request = Json.ensureObject(requests.getFirst(), "request");
        assertThat(Json.text(request, "kind", "version")).isEqualTo("v1");
        assertThat(Json.text(request, "requestKind", "version")).isEqualTo("v2");
        assertThat(Json.text(request, "object", "apiVersion")).isEqualTo("autoscaling/v1");
        cluster.delete(MUTATING + "/m");
        configure(MUTATING, "n", webhook("m", "\"matchPolicy\": \"Exact\", " + rules));
        cluster.post(scalers, scaler.formatted("y"));
        assertThat(requests).hasSize(1);
    }

    @Test
    void callsWebhooksBeforeDeletion() {
        cluster.send(map("x"));
        webhooks.put("/v", review -> "\"allowed\": false, \"warnings\": [\"w\"]");
        configure(VALIDATING, "v", webhook("v", ""));

        var failure =
                cluster.failure(call("DELETE", MAPS + "/x", "{\"propagationPolicy\": \"Orphan\"}"));

        assertThat(failure.code()).isEqualTo(400);
        ObjectNode request = Json.ensureObject(requests.getFirst(), "request");
        assertThat(Json.text(request, "operation")).isEqualTo("DELETE");
        assertThat(request.path("object").isNull()).isTrue();
        assertThat(Json.text(request, "oldObject", "metadata", "name")).isEqualTo("x");
        assertThat(Json.text(request, "options", "propagationPolicy")).isEqualTo("Orphan");
    }

    @Test
    void passesWarningsOn() {
        webhooks.put(
                "/v",
                review ->
                        ALLOWED
                                + ", \"warnings\": [\"careful\"], \"auditAnnotations\":"
                                + " {\"why\": \"because\"}");
        configure(VALIDATING, "v", webhook("v", ""));

        var audited = new AuditAnnotations();
        ApiResponse response =
                audited.during(() ->
                        cluster.send(
                                call(
                                        "POST",
                                        MAPS + "?dryRun=All",
                                        "{\"metadata\": {\"name\": \"x\"}}")));
        assertThat(audited.values()).containsEntry("v.example.com/why", "because");

        assertThat(((ApiResponse.Document) response).warnings()).containsExactly("careful");
        assertThat(Json.at(requests.getFirst(), "request", "dryRun").asBoolean()).isTrue();
    }

    /**
     * A webhook that rejects everything can be removed, and does not prevent the server from
     * starting.
     */
    @Test
    void aWebhookCannotLockOutTheCluster() {
        webhooks.put(
                "/v",
                review -> {
                    throw new WebhookCallException("gone");
                });
        String everything =
                """
                "rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}]
                """;
        configure(VALIDATING, "v", webhook("v", everything));
        configure(MUTATING, "m", webhook("v", everything));
        assertThat(cluster.failure(map("x")).code()).isEqualTo(500);

        cluster.server.close();
        cluster = start();

        cluster.delete(VALIDATING + "/v");
        cluster.delete(MUTATING + "/m");
        awaitCacheSync();
        assertThat(TestServer.code(cluster.send(map("x")))).isEqualTo(201);
        assertThat(reviewedNames()).doesNotContain("v", "m");
    }

    /** Earlier versions without webhook support accepted invalid selectors. */
    @Test
    void skipsInvalidWebhookConfigurations() {
        webhooks.put("/sound", review -> "\"allowed\": false");
        String odd =
                "\"objectSelector\": {\"matchExpressions\": [{\"key\": \"a\", \"operator\":"
                        + " \"?\"}]}";
        String old =
                "{\"metadata\": {\"name\": \"old\"}, \"webhooks\": [%s, %s]}"
                        .formatted(webhook("odd", odd), webhook("sound", ""));
        for (String kind : List.of("mutating", "validating")) {
            store.put(
                    "/registry/" + kind + "webhookconfigurations/old",
                    Json.bytes(Json.parse(old)),
                    0);
            awaitCacheSync();

            assertThat(cluster.failure(map("x")))
                    .hasMessageContaining("\"sound.example.com\" denied");
            assertThat(
                            TestServer.code(
                                    cluster.send(
                                            call(
                                                    "POST",
                                                    "/api/v1/namespaces",
                                                    "{\"metadata\": {\"name\": \""
                                                            + kind
                                                            + "\"}}"))))
                    .isEqualTo(201);
            cluster.delete(API + kind + "webhookconfigurations/old");
        }
    }

    @Test
    void webhooksCannotChangeTheUidOrName() {
        webhooks.put(
                "/m",
                review ->
                        patch(
                                """
                                [{"op": "add", "path": "/metadata/uid", "value": "1"},
                                 {"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}]
                                """));
        configure(MUTATING, "m", webhook("m", ""));
        var created = TestServer.tree(cluster.send(map("x")));
        assertThat(Json.text(created, "metadata", "uid")).hasSize(36);
        assertThat(Json.text(created, "metadata", "labels", "a")).isEqualTo("b");

        webhooks.put(
                "/m",
                review -> patch("[{\"op\":\"add\",\"path\":\"/metadata/name\",\"value\":\"z\"}]"));
        assertThat(
                        cluster.failure(
                                        call("PATCH", MAPS + "/x", "{\"data\": {\"a\": \"b\"}}")
                                                .typed("application/merge-patch+json"))
                                .code())
                .isEqualTo(400);
    }

    @Test
    void rejectsInvalidMatchConditions() {
        String body =
                "{\"metadata\": {\"name\": \"v\"}, \"webhooks\": [%s]}"
                        .formatted(
                                webhook(
                                        "v",
                                        "\"matchConditions\": [{\"name\": \"c\", \"expression\":"
                                                + " \"1 + 1\"}]"));
        assertThat(cluster.failure(call("POST", VALIDATING, body)))
                .hasMessage(
                        "ValidatingWebhookConfiguration.admissionregistration.k8s.io \"v\" is"
                                + " invalid: webhooks[0].matchConditions[0].expression: Invalid"
                                + " value: \"1 + 1\": must evaluate to bool but got int");
    }
}
