package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

class MutatingPolicyTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String POLICIES = API + "mutatingadmissionpolicies";
    private static final String BINDINGS = API + "mutatingadmissionpolicybindings";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String DEPLOYMENT =
            """
            {"metadata": {"name": "web"}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
              "template": {"metadata": {"labels": {"app": "web"}}, "spec": {
                "containers": [{"name": "a", "image": "a", "env": [{"name": "x", "value": "1"}]}]}}}}
            """;

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static ObjectNode policy(String name, String reinvocation, String... mutations) {
        ObjectNode policy =
                Json.parseObject(
                        """
                        {"metadata": {"name": "%s"}, "spec": {"reinvocationPolicy": "%s",
                          "matchConstraints": {"resourceRules": [{"apiGroups": ["", "apps"], "apiVersions": ["v1"],
                            "operations": ["CREATE", "UPDATE"], "resources": ["configmaps", "deployments"]}]}}}
                        """
                                .formatted(name, reinvocation)
                                .getBytes(UTF_8));
        for (String expression : mutations) {
            boolean patch = expression.startsWith("[");
            ObjectNode mutation =
                    ((ObjectNode) policy.path("spec")).withArray("mutations").addObject();
            mutation.put("patchType", patch ? "JSONPatch" : "ApplyConfiguration")
                    .putObject(patch ? "jsonPatch" : "applyConfiguration")
                    .put("expression", expression);
        }
        return policy;
    }

    private static ObjectNode with(ObjectNode policy, String spec) {
        ((ObjectNode) policy.path("spec")).setAll((ObjectNode) Json.parse(spec));
        return policy;
    }

    private void enforce(ObjectNode policy, String binding) {
        cluster.post(POLICIES, policy.toString());
        String name = Json.text(policy, "metadata", "name");
        cluster.post(
                BINDINGS,
                """
                {"metadata": {"name": "%s"}, "spec": {"policyName": "%s" %s}}
                """
                        .formatted(name, name, binding));
        awaitCacheSync();
    }

    /** A list waits until the watch cache, from which policies are read, has caught up. */
    private void awaitCacheSync() {
        cluster.get(POLICIES);
        cluster.get(BINDINGS);
        cluster.get("/api/v1/configmaps");
    }

    private ObjectNode map(String name) {
        return cluster.post(MAPS, "{\"metadata\": {\"name\": \"" + name + "\"}}");
    }

    private static Call mapCall() {
        return call("POST", MAPS, "{\"metadata\": {\"name\": \"m\"}}");
    }

    private static String labels(ObjectNode object) {
        return Json.at(object, "metadata", "labels").toString();
    }

    /** Upstream's examples and their upstream results. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Object{spec: Object.spec{replicas: object.spec.replicas % 2 == 0 ?"
                        + " object.spec.replicas + 1 : 9}}|/spec/replicas|3",
                "Object{spec: Object.spec{template: Object.spec.template{spec:"
                    + " Object.spec.template.spec{volumes: [Object.spec.template.spec.volumes{name:"
                    + " 'y', hostPath: Object.spec.template.spec.volumes.hostPath{path:"
                    + " '/a'}}]}}}}|/spec/template/spec/volumes/0/hostPath/path|\"/a\"",
                "Object{spec: Object.spec{template: Object.spec.template{spec:"
                    + " Object.spec.template.spec{containers:"
                    + " [Object.spec.template.spec.containers{name: 'a', env:"
                    + " [Object.spec.template.spec.containers.env{name: 'y', value:"
                    + " '2'}]}]}}}}|/spec/template/spec/containers/0/env|[{\"name\":\"x\",\"value\":\"1\"},{\"name\":\"y\",\"value\":\"2\"}]",
                "[JSONPatch{op: 'test', path: '/spec/replicas', value: 100}, JSONPatch{op:"
                        + " 'replace', path: '/spec/replicas', value: 3}]|/spec/replicas|2",
                "[JSONPatch{op: 'test', path: '/spec/replicas', value: 2}, JSONPatch{op: 'replace',"
                        + " path: '/spec/replicas', value: 3}]|/spec/replicas|3",
                "[JSONPatch{op: 'add', path: '/metadata/labels', value: {'a': 'b'}}, JSONPatch{op:"
                        + " 'replace', path: '/metadata/labels/' + jsonpatch.escapeKey('k8s.io/x'),"
                        + " value: 'c'}]|/metadata/labels|{\"a\":\"b\",\"k8s.io/x\":\"c\"}",
                "[JSONPatch{op: 'add', path: '/spec/template/spec/containers/-', value:"
                    + " Object.spec.template.spec.containers{name: 'b', image: 'b', ports:"
                    + " [Object.spec.template.spec.containers.ports{containerPort:"
                    + " 80}]}}]|/spec/template/spec/containers/1/ports/0|{\"containerPort\":80,\"protocol\":\"TCP\"}",
            })
    void appliesMutationExpressions(String expression, String path, String expected) {
        enforce(policy("p", "Never", expression), "");

        ObjectNode created = cluster.post(DEPLOYMENTS, DEPLOYMENT);

        JsonNode found = created.at(path);
        assertThat(found).isEqualTo(Json.parse(expected));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Object{spec: Object.spec{selector: Object.spec.selector{matchLabels: {'l':"
                    + " 'v'}}}}|error applying patch: invalid ApplyConfiguration: may not mutate"
                    + " atomic arrays, maps or structs: .spec.selector",
                "Object{spec: Object.specx{replicas: 1}}|type mismatch: unexpected type name"
                    + " \"Object.specx\", expected \"Object.spec\", which matches field name path"
                    + " from root Object type",
                "Object{spec: Object.spec{replicasx: 1}}|error applying patch: failed to convert"
                        + " patch object to typed object: .spec.replicasx: field not declared in"
                        + " schema",
                "Object{spec: Object.spec{replicas: object.spec.none}}|expression 'Object{spec:"
                    + " Object.spec{replicas: object.spec.none}}' resulted in error: no such key:"
                    + " none",
                "[JSONPatch{op: 'remove', path: '/spec/none'}]|JSON Patch: error in remove for"
                    + " path: '/spec/none': Unable to remove nonexistent key: none: missing value",
            })
    void failuresRejectTheWriteWithUpstreamsMessages(String expression, String message) {
        enforce(policy("p", "Never", expression), "");

        ApiException failure = cluster.failure(call("POST", DEPLOYMENTS, DEPLOYMENT));

        assertThat(failure).hasMessage("policy 'p' with binding 'p' denied request: " + message);
        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure.reason()).isEqualTo("Invalid");

        cluster.merge(POLICIES + "/p", "{\"spec\": {\"failurePolicy\": \"Ignore\"}}");
        awaitCacheSync();
        ObjectNode created = cluster.post(DEPLOYMENTS, DEPLOYMENT);
        assertThat(created.at("/spec/replicas").asInt()).isEqualTo(2);
    }

    @Test
    void anUnknownFieldOfAJsonPatchIsAnInternalError() {
        enforce(policy("p", "Never", "[JSONPatch{op: 'add', path: '/spec/x', value: 1}]"), "");

        ApiException failure = cluster.failure(call("POST", DEPLOYMENTS, DEPLOYMENT));

        assertThat(failure.code()).isEqualTo(500);
        assertThat(failure).hasMessageContaining("unknown field \"spec.x\"");
    }

    @Test
    void appliesParametersVariablesAndConditions() {
        cluster.post(
                "/api/v1/namespaces/kube-system/configmaps",
                "{\"metadata\": {\"name\": \"settings\"}, \"data\": {\"team\": \"red\"}}");
        ObjectNode policy =
                with(
                        policy(
                                "p",
                                "Never",
                                "Object{metadata: Object.metadata{labels: {'team':"
                                        + " variables.team}}}",
                                "Object{metadata: Object.metadata{labels: {'seen':"
                                        + " object.metadata.labels.team}}}"),
                        """
                        {"paramKind": {"apiVersion": "v1", "kind": "ConfigMap"},
                         "matchConditions": [{"name": "others", "expression": "request.name != 'free'"}],
                         "variables": [{"name": "team", "expression": "params.data.team + '-' + object.metadata.name"}]}
                        """);
        enforce(
                policy,
                """
                , "paramRef": {"name": "settings", "namespace": "kube-system", "parameterNotFoundAction": "Deny"}
                """);

        assertThat(labels(map("m"))).isEqualTo("{\"team\":\"red-m\",\"seen\":\"red-m\"}");
        assertThat(labels(map("free"))).isEmpty();

        cluster.delete("/api/v1/namespaces/kube-system/configmaps/settings");
        awaitCacheSync();
        ApiException failure =
                cluster.failure(call("POST", MAPS, "{\"metadata\": {\"name\": \"n\"}}"));
        assertThat(failure)
                .hasMessage(
                        "policy 'p' with binding 'p' denied request: failed to configure binding:"
                                + " no params found for policy binding with `Deny`"
                                + " parameterNotFoundAction");
        assertThat(failure.reason()).isEqualTo("Forbidden");
    }

    @Test
    void reinvokesPoliciesAfterLaterMutations() {
        String seen =
                "Object{metadata: Object.metadata{annotations: {'%s':"
                        + " string(has(object.metadata.labels))}}}";
        enforce(policy("a", "IfNeeded", seen.formatted("again")), "");
        enforce(policy("b", "Never", seen.formatted("once")), "");
        enforce(policy("c", "Never", "Object{metadata: Object.metadata{labels: {'l': 'v'}}}"), "");

        assertThat(Json.at(map("m"), "metadata", "annotations"))
                .isEqualTo(Json.parse("{\"again\": \"true\", \"once\": \"false\"}"));
    }

    @Test
    void addedFieldsHaveNoManagerAndServerMetadataIsKept() {
        enforce(
                policy(
                        "p",
                        "Never",
                        "[JSONPatch{op: 'add', path: '/metadata/labels', value: {'l': 'v'}},"
                                + " JSONPatch{op: 'add', path: '/metadata/uid', value: 'mine'}]"),
                "");

        ObjectNode created = map("m");

        assertThat(Json.text(created, "metadata", "uid")).isNotEqualTo("mine");
        assertThat(Json.at(created, "metadata", "managedFields").toString()).doesNotContain("f:l");
    }

    @Test
    void rejectsInvalidPolicies() {
        ObjectNode policy = policy("p", "Never", "'text'", "[Object{}]", "Object.spec{}");
        assertThat(messages(policy))
                .containsExactly(
                        "Invalid value: \"'text'\": must evaluate to Object but got string",
                        "Invalid value: \"[Object{}]\": must evaluate to list(JSONPatch) but got"
                                + " list(Object)",
                        "Invalid value: \"Object.spec{}\": must evaluate to Object but got"
                                + " Object.spec");
        ObjectNode empty = policy("p", "Never");
        empty.withObject("/spec/matchConstraints/resourceRules/0")
                .putArray("operations")
                .add("DELETE");
        assertThat(messages(empty))
                .containsExactly(
                        "Unsupported value: \"DELETE\": supported values: \"*\", \"CONNECT\","
                                + " \"CREATE\", \"UPDATE\"",
                        "Required value: mutations must contain at least one item");
    }

    /** An object stored under one kind that declares another kind would be unreadable. */
    @Test
    void customObjectsKeepTheirKind() {
        new TestCrds(cluster).serve(TestCrds.crd("crontabs"));
        String rules =
                """
                {"matchConstraints": {"resourceRules": [{"apiGroups": ["example.com"], "apiVersions": ["v1"],
                  "operations": ["CREATE"], "resources": ["crontabs"]}]}}
                """;
        String patch = "[JSONPatch{op: 'replace', path: '/%s', value: %s}]";
        enforce(with(policy("p", "Never", patch.formatted("kind", "'Pod'")), rules), "");
        String path = "/apis/example.com/v1/namespaces/default/crontabs";
        String object =
                "{\"apiVersion\": \"example.com/v1\", \"kind\": \"CronTab\", \"metadata\":"
                        + " {\"name\": \"a\"}}";

        assertThat(cluster.failure(call("POST", path, object)).code()).isEqualTo(500);

        cluster.delete(POLICIES + "/p");
        ObjectNode harmless = policy("p", "Never", patch.formatted("spec", "{'replicas': 2}"));
        cluster.post(POLICIES, with(harmless, rules).toString());
        awaitCacheSync();
        assertThat(cluster.post(path, object).at("/spec/replicas").asInt()).isEqualTo(2);
    }

    /** An expression can refer to its own variable only through the dynamic type. */
    @Test
    void aSelfReferencingVariableIsAnOrdinaryFailure() {
        ObjectNode policy = policy("p", "Never", "Object{metadata: variables.a}");
        enforce(
                with(
                        policy,
                        """
                        {"variables": [{"name": "a", "expression": "dyn(variables).a"}]}
                        """),
                "");

        ApiException failure = cluster.failure(mapCall());

        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure).hasMessageContaining("variable \"a\" depends on itself");
    }

    /** Users choose how large the object is, and how often a policy repeats a part of it. */
    @Test
    void rejectsPatchesLargerThanTheRequestLimit() {
        enforce(
                policy(
                        "p",
                        "Never",
                        "[JSONPatch{op: 'test', path: '/kind', value: 'ConfigMap'}] +"
                                + " object.data.map(key, JSONPatch{op: 'add', path:"
                                + " '/metadata/annotations', value: object.data})"),
                "");
        ObjectNode map = Json.parseObject("{\"metadata\": {\"name\": \"m\"}}".getBytes(UTF_8));
        for (int i = 0; i < 1000; i++) {
            map.withObject("/data").put("key-" + i, "0123456789");
        }

        ApiException failure = cluster.failure(call("POST", MAPS, map.toString()));

        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure).hasMessageContaining("more than 3145728 bytes");
    }

    private List<String> messages(ObjectNode policy) {
        ApiException failure = cluster.failure(call("POST", POLICIES, policy.toString()));
        assertThat(failure.code()).isEqualTo(422);
        return failure.status().details().causes().stream().map(cause -> cause.message()).toList();
    }

    /** A policy that always fails must not keep a server from starting. */
    @Test
    void failingPoliciesDoNotPreventStartup() {
        String role = "/apis/rbac.authorization.k8s.io/v1/clusterroles/view";
        String everything =
                """
                {"matchConstraints": {"resourceRules": [{"apiGroups": ["*"], "apiVersions": ["*"],
                  "operations": ["*"], "resources": ["*"]}]}}
                """;
        cluster.delete(role);
        enforce(with(policy("p", "Never", "Object{none: 1}"), everything), "");
        assertThat(cluster.failure(mapCall()).code()).isEqualTo(403);

        var second = new TestServer(Clock.systemUTC(), cluster.store);

        assertThat(Json.text(second.get(role), "metadata", "name")).isEqualTo("view");
        second.server.close();
    }
}
