package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.NodeStream;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Proxy;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.Base64;

/** Tests webhooks and policies for streams and proxies, which use the {@code CONNECT} operation. */
class ConnectAdmissionTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String VALIDATING = API + "validatingwebhookconfigurations";
    private static final String POLICIES = API + "validatingadmissionpolicies";
    private static final String BINDINGS = API + "validatingadmissionpolicybindings";
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final RecordingWebhook hook =
            new RecordingWebhook("\"allowed\": false, \"status\": {\"message\": \"not today\"}");
    private final TestServer cluster = hook.server();

    @BeforeEach
    void fill() {
        cluster.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\": {\"name\": \"default\"}}");
        cluster.post(
                PODS,
                """
                {"metadata": {"name": "web"}, "spec": {"nodeName": "n1",
                  "containers": [{"name": "main", "image": "nginx:1.27"}]}}
                """);
        cluster.post("/api/v1/nodes", "{\"metadata\": {\"name\": \"n1\"}}");
        cluster.merge(
                "/api/v1/nodes/n1/status",
                "{\"status\": {\"addresses\": [{\"type\": \"InternalIP\", \"address\":"
                        + " \"192.0.2.7\"}]}}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void registerWebhook() {
        registerWebhook(VALIDATING);
    }

    private void registerWebhook(String configurations) {
        cluster.post(
                configurations,
                """
                {"metadata": {"name": "connect"}, "webhooks": [{"name": "connect.example.com",
                  "clientConfig": {"url": "https://hooks.example.com/connect"}, "sideEffects": "None",
                  "admissionReviewVersions": ["v1"], "rules": [{"operations": ["CONNECT"],
                    "apiGroups": [""], "apiVersions": ["v1"], "resources": ["*/*"]}]}]}
                """);
        cluster.get(configurations);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    attach?container=main&stdin=true&stdout=true     | PodAttachOptions      | "stdin": true, "stdout": true, "container": "main"
                    exec?command=ls&command=-l&stderr=1&tty=false    | PodExecOptions        | "stderr": true, "command": ["ls", "-l"]
                    portforward?ports=80&ports=443                   | PodPortForwardOptions | "ports": [80, 443]
                    proxy/a/b?c=d                                    | PodProxyOptions       | "path": "/a/b"
                    """)
    void sendsTheConnectOptionsToWebhooks(String path, String kind, String fields) {
        registerWebhook();

        var rejected = cluster.failure(call("GET", PODS + "/web/" + path, ""));

        assertThat(rejected)
                .hasMessage(
                        "admission webhook \"connect.example.com\" denied the request: not today");
        ObjectNode request = hook.requests().getFirst();
        assertThat(Json.text(request, "operation")).isEqualTo("CONNECT");
        assertThat(Json.text(request, "name")).isEqualTo("web");
        assertThat(request.path("kind"))
                .isEqualTo(
                        Json.parse(
                                "{\"group\": \"\", \"version\": \"v1\", \"kind\": \"%s\"}"
                                        .formatted(kind)));
        assertThat(request.path("object"))
                .isEqualTo(
                        Json.parse(
                                "{\"kind\": \"%s\", \"apiVersion\": \"v1\", %s}"
                                        .formatted(kind, fields)));
        assertThat(request.path("oldObject").isNull()).isTrue();
        assertThat(request.path("options").isNull()).isTrue();
    }

    private void registerPatch(String operation) {
        String patch = Base64.getEncoder().encodeToString(("[" + operation + "]").getBytes(UTF_8));
        hook.respond(
                "\"allowed\": true, \"patchType\": \"JSONPatch\", \"patch\": \"" + patch + "\"");
        registerWebhook(API + "mutatingwebhookconfigurations");
    }

    /** As upstream, the connection uses the options as mutated by webhooks. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    exec?command=ls&stdout=1 | {"op": "replace", "path": "/command", "value": ["id", "-u"]} | /exec/default/web/main?output=1&command=id&command=-u
                    exec?command=ls&stdout=1 | {"op": "add", "path": "/stderr", "value": true} | /exec/default/web/main?output=1&error=1&command=ls
                    exec?command=ls&stdout=1&stdin=1 | {"op": "remove", "path": "/stdin"} | /exec/default/web/main?output=1&command=ls
                    attach?stdout=1          | {"op": "add", "path": "/container", "value": "main"} | /attach/default/web/main?output=1
                    portforward?ports=80     | {"op": "replace", "path": "/ports/0", "value": 8080} | /portForward/default/web?port=8080
                    """)
    void webhooksCanMutateConnectOptions(String path, String patch, String requested) {
        registerPatch(patch);

        assertThat(cluster.send(call("POST", PODS + "/web/" + path, "")))
                .isInstanceOfSatisfying(
                        NodeStream.class,
                        stream -> assertThat(stream.pathAndQuery()).isEqualTo(requested));
    }

    @Test
    void webhooksCanMutateTheProxyPath() {
        registerPatch("{\"op\": \"replace\", \"path\": \"/path\", \"value\": \"/c\"}");

        assertThat(cluster.send(call("GET", "/api/v1/nodes/n1/proxy/a/b", "")))
                .isInstanceOfSatisfying(
                        Proxy.class, proxy -> assertThat(proxy.path()).isEqualTo("/c"));
    }

    @Test
    void readingLogsIsNotAConnectOperation() {
        registerWebhook();

        assertThat(cluster.send(call("GET", PODS + "/web/log", ""))).isInstanceOf(NodeStream.class);
        assertThat(hook.requests()).isEmpty();
    }

    @Test
    void aConnectionIsNeverADryRun() {
        String exec = PODS + "/web/exec?stdout=true&command=ls&dryRun=";
        assertThat(cluster.send(call("POST", exec + "true", ""))).isInstanceOf(NodeStream.class);
        registerWebhook();

        assertThat(cluster.failure(call("POST", exec + "All", "")))
                .hasMessageContaining("not today");
        assertThat(hook.requests().getFirst().path("dryRun").asBoolean(true)).isFalse();
    }

    @Test
    void policiesCanRejectConnections() {
        cluster.post(
                POLICIES,
                """
                {"metadata": {"name": "shells"}, "spec": {"matchConstraints": {"resourceRules": [
                   {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CONNECT"],
                    "resources": ["pods/exec"]}]},
                  "validations": [{"expression": "!('sh' in object.command)", "message": "no shells"}]}}
                """);
        cluster.post(
                BINDINGS,
                """
                {"metadata": {"name": "shells"},
                 "spec": {"policyName": "shells", "validationActions": ["Deny"]}}
                """);
        cluster.get(POLICIES);
        cluster.get(BINDINGS);

        String exec = PODS + "/web/exec?stdout=true&command=";
        assertThat(cluster.failure(call("POST", exec + "sh", "")))
                .hasMessageContaining("no shells");
        assertThat(cluster.send(call("POST", exec + "ls", ""))).isInstanceOf(NodeStream.class);
    }
}
