package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;

/** Tests the admission explanations of {@code ./kaptan why}. */
class AdmissionExplanationTest {

    private static final String HOOKS = "/apis/admissionregistration.k8s.io/v1/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final User ANN = User.of("ann", User.AUTHENTICATED_GROUP);
    private static final String MAP =
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\ndata: {a: b}\n";

    private final List<ObjectNode> requested = Collections.synchronizedList(new ArrayList<>());
    private final TestServer cluster = start();

    /** Starts a server whose only webhook labels every object. */
    private TestServer start() {
        Clock clock = Clock.systemUTC();
        return new TestServer(
                clock,
                new InMemoryKeyValueStore(clock),
                AdmissionConfig.BUILT_IN,
                (endpoint, json, timeout) -> {
                    ObjectNode review = Json.parseObject(json);
                    requested.add(review);
                    String patch =
                            "[{\"op\": \"add\", \"path\": \"/metadata/labels\", \"value\":"
                                    + " {\"team\": \"shop\"}}]";
                    return """
                    {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                     "response": {"uid": "%s", "allowed": true, "patchType": "JSONPatch", "patch": "%s"}}
                    """
                            .formatted(
                                    Json.text(review, "request", "uid"),
                                    Base64.getEncoder().encodeToString(patch.getBytes(UTF_8)))
                            .getBytes(UTF_8);
                });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void labelByWebhook() {
        cluster.post(
                HOOKS + "mutatingwebhookconfigurations",
                """
                {"metadata": {"name": "labels"}, "webhooks": [{"name": "team.example.com",
                  "clientConfig": {"url": "https://hooks.example.com"}, "admissionReviewVersions": ["v1"],
                  "sideEffects": "None", "rules": [{"operations": ["CREATE", "UPDATE"], "apiGroups": [""],
                  "apiVersions": ["v1"], "resources": ["configmaps"]}]}]}
                """);
        cluster.get(HOOKS + "mutatingwebhookconfigurations");
    }

    private void bind(User user, String role) {
        cluster.post(
                RBAC + "clusterrolebindings",
                """
                {"metadata": {"name": "%1$s-%2$s"}, "subjects": [{"kind": "User", "name": "%1$s"}],
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%2$s"}}
                """
                        .formatted(user.name(), role));
        cluster.get(RBAC + "clusterrolebindings");
    }

    private void role(String name, String rules) {
        cluster.post(
                RBAC + "clusterroles",
                "{\"metadata\": {\"name\": \"" + name + "\"}, \"rules\": [" + rules + "]}");
        cluster.get(RBAC + "clusterroles");
    }

    private static Call explainCall(String query, String manifest) {
        return call("POST", "/kaptan/why?" + query, manifest);
    }

    private String why(String query, String manifest) {
        return TestServer.text(cluster.send(explainCall(query, manifest)));
    }

    @Test
    void namesTheWebhookAndWhatItChanges() {
        labelByWebhook();
        bind(ANN, "edit");

        assertThat(why("user=ann&verb=create", MAP))
                .startsWith("Yes: ann may create configmaps in the namespace default.\n")
                .endsWith(
                        """

                        What admission would do:
                          MutatingAdmissionWebhook team.example.com changes
                            metadata.labels: {"team":"shop"}
                        """);
        assertThat(Json.text(requested.getFirst(), "request", "userInfo", "username"))
                .isEqualTo("ann");
        assertThat(requested.getFirst().at("/request/dryRun").asBoolean()).isTrue();
        assertThat(cluster.get(MAPS).path("items")).isEmpty();
    }

    @Test
    void namesTheRejectingPluginAndItsMessage() {
        bind(ANN, "edit");
        cluster.post(
                "/api/v1/namespaces",
                "{\"metadata\": {\"name\": \"strict\", \"labels\":"
                        + " {\"pod-security.kubernetes.io/enforce\": \"baseline\"}}}");
        cluster.post(
                "/api/v1/namespaces/strict/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
        cluster.get("/api/v1/namespaces");
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: strict}, spec:"
                        + " {hostNetwork: true, containers: [{name: c, image: 'a:1'}]}}";

        assertThat(why("user=ann&verb=create", pod))
                .contains(
                        "  ServiceAccount changes\n",
                        "    spec.serviceAccountName: \"default\"\n",
                        "  PodSecurity rejects it: pods \"p\" is forbidden: violates PodSecurity"
                                + " \"baseline:latest\": host namespaces (hostNetwork=true)");
        ObjectNode json =
                TestServer.tree(cluster.send(explainCall("user=ann&verb=create&output=json", pod)));
        assertThat(json.at("/admission/allowed").asBoolean()).isFalse();
        assertThat(json.at("/admission/steps/0/plugin").asString()).isEqualTo("ServiceAccount");
    }

    @Test
    void explainsWritesToExistingObjects() {
        bind(ANN, "edit");
        labelByWebhook();
        cluster.post(MAPS, "{\"metadata\": {\"name\": \"old\"}}");
        String about = "user=ann&resource=configmaps&namespace=default&name=old&verb=";

        for (String verb : List.of("update", "patch")) {
            assertThat(why(about + verb, "")).contains("Admission would accept it unchanged.");
        }
        assertThat(why(about + "delete", "{}")).contains("Admission would accept it unchanged.");
        assertThat(cluster.get(MAPS + "/old").at("/metadata/name").asString()).isEqualTo("old");
        assertThat(why(about.replace("old", "none") + "delete", ""))
                .endsWith("It would fail: configmaps \"none\" not found\n");
        assertThat(why("user=ann&verb=update", MAP.replace("name: m", "name: old")))
                .contains("MutatingAdmissionWebhook team.example.com changes");
        assertThat(why("user=ann&verb=patch", MAP.replace("name: m", "name: new")))
                .contains("MutatingAdmissionWebhook team.example.com changes");
    }

    @Test
    void namesTheRejectingPolicy() {
        bind(ANN, "edit");
        cluster.post(
                HOOKS + "validatingadmissionpolicies",
                """
                {"metadata": {"name": "p"}, "spec": {"matchConstraints": {"resourceRules": [{
                  "apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]},
                  "validations": [{"expression": "false", "message": "closed"}]}}
                """);
        cluster.post(
                HOOKS + "validatingadmissionpolicybindings",
                "{\"metadata\": {\"name\": \"b\"}, \"spec\": {\"policyName\": \"p\","
                        + " \"validationActions\": [\"Deny\"]}}");
        cluster.get(HOOKS + "validatingadmissionpolicies");
        cluster.get(HOOKS + "validatingadmissionpolicybindings");

        assertThat(why("user=ann&verb=create", MAP))
                .contains(
                        "  ValidatingAdmissionPolicy rejects it: configmaps \"m\" is forbidden:"
                                + " ValidatingAdmissionPolicy 'p' with binding 'b' denied request:"
                                + " closed\n");
    }

    @Test
    void skipsAdmissionForUnauthorizedRequests() {
        labelByWebhook();

        assertThat(why("user=ann&verb=create", MAP))
                .startsWith("No: ann may not create configmaps in the namespace default.")
                .doesNotContain("dmission");
        bind(ANN, "view");
        assertThat(why("user=ann&verb=create", MAP)).doesNotContain("dmission");
        assertThat(requested).isEmpty();
    }

    /** A dry run in another user's name counts as impersonation. */
    @Test
    void dryRunAsAnotherUserRequiresImpersonation() {
        User bob = User.of("bob", User.AUTHENTICATED_GROUP);
        bind(ANN, "edit");
        bind(bob, "system:auth-delegator");
        labelByWebhook();
        Call aboutAnn = explainCall("user=ann&verb=create", MAP).as(bob);

        assertThat(cluster.failure(aboutAnn))
                .hasMessageContaining(
                        "User \"bob\" cannot impersonate resource \"users\" in API group \"\"");
        role(
                "acts",
                "{\"apiGroups\": [\"\"], \"resources\": [\"users\"], \"verbs\":"
                        + " [\"impersonate\"]}");
        bind(bob, "acts");
        assertThat(TestServer.text(cluster.send(aboutAnn)))
                .contains("  MutatingAdmissionWebhook changes\n")
                .doesNotContain("team.example.com");
        assertThat(
                        cluster.failure(
                                explainCall("user=ann&group=system:masters&verb=create", MAP)
                                        .as(bob)))
                .hasMessageContaining("cannot impersonate resource \"groups\"");
        assertThat(TestServer.text(cluster.send(explainCall("verb=create", MAP).as(ANN))))
                .contains("MutatingAdmissionWebhook changes");
    }

    @Test
    void rejectsInvalidManifestsAndNames() {
        for (String manifest : List.of("a: [", "- a", "{kind: Unicorn, apiVersion: v1}")) {
            assertThat(cluster.failure(explainCall("user=ann&verb=create", manifest)).code())
                    .isEqualTo(400);
        }
        String exec = "verb=delete&resource=pods&namespace=default&name=p%2Fexec";
        assertThat(cluster.failure(explainCall(exec, "")).code()).isEqualTo(400);
    }
}
