package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Proxy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** Tests which proxy targets are resolved and which are rejected. */
class ProxyTargetsTest {

    private static final String NAMESPACE = "/api/v1/namespaces/default";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void fill() {
        cluster.post(NAMESPACE + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
        cluster.post("/api/v1/nodes", "{\"metadata\":{\"name\":\"n1\"}}");
        cluster.merge(
                "/api/v1/nodes/n1/status",
                "{\"status\":{\"addresses\":[{\"type\":\"InternalIP\",\"address\":\"192.0.2.7\"}]}}");
        cluster.post(
                NAMESPACE + "/pods",
                "{\"metadata\":{\"name\":\"web\"},\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"a\"},"
                    + "{\"name\":\"b\",\"image\":\"b\",\"ports\":[{\"containerPort\":8080}]}]}}");
        address("10.1.2.3");
        cluster.post(
                NAMESPACE + "/services",
                "{\"metadata\":{\"name\":\"svc\"},\"spec\":{\"ports\":[{\"name\":\"main\",\"port\":80}]}}");
        endpoints("10.1.2.3", "web");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void address(String ip) {
        cluster.merge(
                NAMESPACE + "/pods/web/status",
                "{\"status\":{\"podIP\":\"%s\",\"podIPs\":[{\"ip\":\"%s\"}]}}".formatted(ip, ip));
    }

    private void endpoints(String ip, String pod) {
        cluster.post(
                NAMESPACE + "/endpoints",
                ("{\"metadata\":{\"name\":\"svc\"},\"subsets\":[{\"addresses\":[{\"ip\":\"%s\",\"targetRef\":"
                     + "{\"kind\":\"Pod\",\"namespace\":\"default\",\"name\":\"%s\"}}],"
                     + "\"ports\":[{\"name\":\"main\",\"port\":8443}]}]}")
                        .formatted(ip, pod));
    }

    private Proxy proxy(String path) {
        return (Proxy) cluster.send(call("GET", path, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "pods/web,              false, 10.1.2.3, 8080",
        "pods/web:99,           false, 10.1.2.3, 99",
        "pods/https:web:99,     true,  10.1.2.3, 99",
        "pods/https:web:,       true,  10.1.2.3, 8080",
        "services/svc:main,     false, 10.1.2.3, 8443",
        "services/svc:80,       false, 10.1.2.3, 8443",
        "services/https:svc:80, true,  10.1.2.3, 8443"
    })
    void resolvesTheTarget(String object, boolean tls, String host, int port) {
        var prefix = NAMESPACE + "/" + object + "/proxy";
        assertThat(proxy(prefix + "/a b/c"))
                .isEqualTo(new Proxy(tls, host, port, null, prefix, "/a%20b/c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
    void forwardsEveryMethod(String method) {
        for (String object : List.of("pods/web", "services/svc:main")) {
            assertThat(cluster.send(call(method, NAMESPACE + "/" + object + "/proxy/", "")))
                    .isInstanceOf(Proxy.class);
        }
        assertThat(cluster.failure(call("OPTIONS", NAMESPACE + "/pods/web", "")).code())
                .isEqualTo(405);
    }

    @Test
    void reachesTheKubeletWithTheServersOwnIdentity() {
        var prefix = "/api/v1/nodes/n1/proxy";
        assertThat(proxy(prefix + "/healthz"))
                .isEqualTo(new Proxy(true, "192.0.2.7", 10250, "n1", prefix, "/healthz"));
        assertThat(proxy(prefix)).extracting(Proxy::path).isEqualTo("");
        assertThat(proxy("/api/v1/nodes/n1:10250/proxy/").nodeName()).isEqualTo("n1");
        assertThat(proxy("/api/v1/nodes/n1:9100/proxy/").nodeName()).isNull();
    }

    @Test
    void theStandardPortMeansTheKubeletAlsoIfItHasAnother() {
        cluster.merge(
                "/api/v1/nodes/n1/status",
                "{\"status\":{\"daemonEndpoints\":{\"kubeletEndpoint\":{\"Port\":10260}}}}");
        var prefix = "/api/v1/nodes/n1:10250/proxy";
        assertThat(proxy(prefix + "/pods"))
                .isEqualTo(new Proxy(true, "192.0.2.7", 10260, "n1", prefix, "/pods"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.1", "169.254.169.254", "224.0.0.1", "0.0.0.0", "::1", "fe80::1"})
    void rejectsAddressesThatAreNotPodIps(String ip) {
        address(ip);
        var failure = cluster.failure(call("GET", NAMESPACE + "/pods/web/proxy/", ""));
        assertThat(failure).hasMessage("address not allowed");
        assertThat(failure.code()).isEqualTo(400);
    }

    @Test
    void rejectsEndpointsThatAreNotPodsOfTheNamespace() {
        cluster.send(call("DELETE", NAMESPACE + "/endpoints/svc", ""));
        endpoints("10.9.9.9", "web");
        var failure = cluster.failure(call("GET", NAMESPACE + "/services/svc:main/proxy/", ""));
        assertThat(failure).hasMessage("no endpoints available for service \"svc:main\"");
        assertThat(failure.code()).isEqualTo(503);
    }

    @ParameterizedTest
    @CsvSource({
        "pods/ftp:web:1,  400, invalid pod request \"ftp:web:1\"",
        "pods/none,       404, pods \"none\" not found",
        "services/svc:9,  503, no service port 9 found for service \"svc\"",
        "services/a:b:c:d, 400, invalid service request \"a:b:c:d\""
    })
    void reportsInvalidTargets(String object, int code, String message) {
        var failure = cluster.failure(call("GET", NAMESPACE + "/" + object + "/proxy/", ""));
        assertThat(failure).hasMessage(message);
        assertThat(failure.code()).isEqualTo(code);
    }
}
