package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class PolicyTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String POLICIES = API + "validatingadmissionpolicies";
    private static final String BINDINGS = API + "validatingadmissionpolicybindings";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String SOURCE = "ValidatingAdmissionPolicy 'p' with binding 'b'";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns a policy for ConfigMaps. */
    private static String policy(String spec) {
        return """
        {"metadata": {"name": "p"}, "spec": {"matchConstraints": {"resourceRules": [{
          "apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"],
          "resources": ["configmaps"]}]}, %s}}
        """
                .formatted(spec);
    }

    private static String validation(String expression) {
        return "\"validations\": [{\"expression\": \"" + expression + "\"}]";
    }

    private void enforce(String policy, String binding) {
        cluster.post(POLICIES, policy(policy));
        cluster.post(
                BINDINGS,
                "{\"metadata\": {\"name\": \"b\"}, \"spec\": {\"policyName\": \"p\", "
                        + binding
                        + "}}");
        awaitCacheSync();
    }

    /** A list waits until the watch cache, from which policies are read, has caught up. */
    private void awaitCacheSync() {
        cluster.get(POLICIES);
        cluster.get(BINDINGS);
        cluster.get("/api/v1/configmaps");
    }

    private static Call map(String name, String data) {
        return call(
                "POST",
                MAPS,
                "{\"metadata\": {\"name\": \"" + name + "\"}, \"data\": {" + data + "}}");
    }

    private static List<String> warnings(ApiResponse response) {
        return ((ApiResponse.Document) response).warnings();
    }

    @Test
    void rejectsWithUpstreamsMessages() {
        enforce(validation("object.data.size() < 2"), "\"validationActions\": [\"Deny\"]");

        var failure = cluster.failure(map("m", "\"a\": \"1\", \"b\": \"2\""));

        String message = SOURCE + " denied request: failed expression: object.data.size() < 2";
        assertThat(failure).hasMessage("configmaps \"m\" is forbidden: " + message);
        assertThat(failure.code()).isEqualTo(422);
        assertThat(failure.reason()).isEqualTo("Invalid");
        assertThat(failure.status().details().causes())
                .extracting(cause -> cause.message())
                .containsExactly(message);
        assertThat(warnings(cluster.send(map("m", "\"a\": \"1\"")))).isEmpty();
    }

    @Test
    void warnsWhenTheBindingActionIsWarn() {
        enforce(
                """
                "variables": [{"name": "keys", "expression": "object.data.size()"}],
                "validations": [{"expression": "variables.keys < 1",
                  "messageExpression": "'%d keys'.format([variables.keys])"}]
                """,
                "\"validationActions\": [\"Warn\", \"Audit\"]");

        assertThat(warnings(cluster.send(map("m", "\"a\": \"1\""))))
                .containsExactly("Validation failed for " + SOURCE + ": 1 keys");
    }

    @Test
    void auditsAnnotationsAndUnenforcedFailures() {
        enforce(
                """
                "validations": [{"expression": "object.data.size() < 1", "message": "too large"}],
                "auditAnnotations": [
                  {"key": "keys", "valueExpression": "string(object.data.size())"},
                  {"key": "none", "valueExpression": "null"}]
                """,
                "\"validationActions\": [\"Audit\"]");
        var annotations = new AuditAnnotations();

        annotations.during(() -> cluster.send(map("m", "\"a\": \"1\"")));

        assertThat(annotations.values())
                .isEqualTo(
                        Map.of(
                                "p/keys",
                                "1",
                                "validation.policy.admission.k8s.io/validation_failure",
                                "[{\"message\":\"too large\",\"policy\":\"p\",\"binding\":\"b\","
                                    + "\"expressionIndex\":0,\"validationActions\":[\"Audit\"]}]"));
    }

    @Test
    void aValidationMayBeJustAVariable() {
        enforce(
                """
                "variables": [{"name": "small", "expression": "object.data.size() < 2"}],
                "validations": [{"expression": "variables.small"}]
                """,
                "\"validationActions\": [\"Deny\"]");

        cluster.send(map("m", "\"a\": \"1\""));
        assertThat(cluster.failure(map("n", "\"a\": \"1\", \"b\": \"2\"")).code()).isEqualTo(422);
    }

    @Test
    void appliesParameters() {
        cluster.post(MAPS, "{\"metadata\": {\"name\": \"limits\"}, \"data\": {\"most\": \"1\"}}");
        enforce(
                """
                "paramKind": {"apiVersion": "v1", "kind": "ConfigMap"},
                "matchConditions": [{"name": "others", "expression": "request.name != 'free'"}],
                "validations": [{"expression": "object.data.size() <= int(params.data.most)", "reason": "Forbidden"}]
                """,
                """
                "validationActions": ["Deny"],
                "paramRef": {"name": "limits", "namespace": "default", "parameterNotFoundAction": "Deny"}
                """);

        cluster.send(map("m", "\"a\": \"1\""));
        cluster.send(map("free", "\"a\": \"1\", \"b\": \"2\""));
        assertThat(cluster.failure(map("n", "\"a\": \"1\", \"b\": \"2\"")).code()).isEqualTo(403);

        cluster.delete(MAPS + "/limits");
        awaitCacheSync();
        assertThat(cluster.failure(map("n", "\"a\": \"1\"")))
                .hasMessageEndingWith(
                        "denied request: no params found for policy binding with `Deny`"
                                + " parameterNotFoundAction");
    }

    @Test
    void appliesUntilTheBindingIsDeleted() {
        enforce(validation("false"), "\"validationActions\": [\"Deny\"]");
        assertThat(cluster.failure(map("m", "")).code()).isEqualTo(422);

        cluster.merge(
                POLICIES + "/p", "{\"spec\": {\"validations\": [{\"expression\": \"true\"}]}}");
        awaitCacheSync();
        cluster.send(map("m", ""));

        cluster.merge(
                POLICIES + "/p", "{\"spec\": {\"validations\": [{\"expression\": \"false\"}]}}");
        cluster.delete(BINDINGS + "/b");
        awaitCacheSync();
        cluster.send(map("n", ""));
    }

    @Test
    void ignoresFailuresWithFailurePolicyIgnore() {
        String fails = validation("object.data.none == 'a'");
        enforce("\"failurePolicy\": \"Ignore\", " + fails, "\"validationActions\": [\"Deny\"]");
        cluster.send(map("m", "\"a\": \"1\""));

        cluster.merge(POLICIES + "/p", "{\"spec\": {\"failurePolicy\": \"Fail\"}}");
        awaitCacheSync();
        assertThat(cluster.failure(map("n", "\"a\": \"1\"")))
                .hasMessageEndingWith(
                        "denied request: expression 'object.data.none == 'a'' resulted in error: no"
                                + " such key: none");
    }

    @Test
    void expressionsCanUseTheAuthorizer() {
        enforce(
                validation("authorizer.group('').resource('secrets').check('list').allowed()"),
                "\"validationActions\": [\"Deny\"]");
        cluster.post(
                "/apis/rbac.authorization.k8s.io/v1/clusterroles",
                """
                {"metadata": {"name": "maps"}, "rules": [
                  {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["create"]}]}
                """);
        cluster.post(
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                """
                {"metadata": {"name": "maps"},
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "maps"},
                 "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "ann"}]}
                """);
        cluster.get("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings");

        cluster.send(map("m", ""));
        assertThat(cluster.failure(map("n", "").as(User.of("ann"))).code()).isEqualTo(422);
    }

    @Test
    void rejectsPoliciesWithInvalidExpressions() {
        var failure = cluster.failure(call("POST", POLICIES, policy(validation("object.a + 1"))));

        assertThat(failure.code()).isEqualTo(422);
        assertThat(failure)
                .hasMessageContaining(
                        "spec.validations[0].expression: Invalid value: \"object.a + 1\": must"
                                + " evaluate to bool");
        assertThat(cluster.failure(call("POST", POLICIES, policy(validation("foo")))))
                .hasMessageContaining(
                        "compilation failed: ERROR: <input>:1:1: undeclared reference");
    }
}
