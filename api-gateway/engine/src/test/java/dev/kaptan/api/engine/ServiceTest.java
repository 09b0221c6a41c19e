package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

class ServiceTest {

    private static final String SERVICES = "/api/v1/namespaces/default/services";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String service(String name, String spec) {
        return "{\"metadata\":{\"name\":\"%s\"},\"spec\":{%s\"ports\":[{\"port\":80}]}}"
                .formatted(name, spec);
    }

    private String ip(String name, String spec) {
        return Json.text(cluster.post(SERVICES, service(name, spec)), "spec", "clusterIP");
    }

    private static int nodePort(ObjectNode service) {
        return Json.objectsAt(service, "spec", "ports").getFirst().path("nodePort").asInt(0);
    }

    @Test
    void givesEachServiceItsOwnAddress() throws Exception {
        Set<String> addresses = ConcurrentHashMap.newKeySet();
        var threads = new HashSet<Thread>();
        for (int i = 0; i < 20; i++) {
            String name = "s" + i;
            threads.add(Thread.ofVirtual().start(() -> addresses.add(ip(name, ""))));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(addresses).hasSize(20).allMatch(address -> address.startsWith("10.96."));
    }

    @Test
    void givesTheKubernetesServiceTheFirstAddress() {
        assertThat(Json.text(cluster.get(SERVICES + "/kubernetes"), "spec", "clusterIP"))
                .isEqualTo("10.96.0.1");
        var endpoints = cluster.get("/api/v1/namespaces/default/endpoints/kubernetes");
        assertThat(Json.text(endpoints.path("subsets").path(0).path("addresses").path(0), "ip"))
                .isEqualTo("127.0.0.1");
    }

    /** {@code kubectl delete all --all} deletes it, but Pods reach the API through it. */
    @Test
    @Timeout(60)
    void recreatesTheKubernetesService() throws InterruptedException {
        String first = Json.text(cluster.get(SERVICES + "/kubernetes"), "metadata", "uid");
        cluster.delete(SERVICES + "/kubernetes");
        cluster.delete("/api/v1/namespaces/default/endpoints/kubernetes");

        Polling.await("the Service and its Endpoints")
                .until(() ->
                        !cluster.get(SERVICES).path("items").isEmpty()
                                && !cluster.get("/api/v1/namespaces/default/endpoints")
                                        .path("items")
                                        .isEmpty());
        var again = cluster.get(SERVICES + "/kubernetes");
        assertThat(Json.text(again, "metadata", "uid")).isNotEqualTo(first);
        assertThat(Json.text(again, "spec", "clusterIP")).isEqualTo("10.96.0.1");
    }

    /** Without them, one noisy client could monopolize the server. */
    @Test
    @Timeout(60)
    @Tag("integration")
    void recreatesThePriorityAndFairnessDefaults() throws InterruptedException {
        String path = "/apis/flowcontrol.apiserver.k8s.io/v1/";
        for (String kind : List.of("prioritylevelconfigurations", "flowschemas")) {
            var before = cluster.get(path + kind).path("items");
            var names = before.valueStream().map(each -> Json.text(each, "metadata", "name"));
            assertThat(names).contains("catch-all", "exempt");
            cluster.delete(path + kind);

            Polling.await(kind)
                    .until(() -> cluster.get(path + kind).path("items").size() >= before.size());
            assertThat(uids(cluster.get(path + kind).path("items")))
                    .doesNotContainAnyElementsOf(uids(before));
        }
    }

    private static List<String> uids(JsonNode items) {
        return items.valueStream().map(each -> Json.text(each, "metadata", "uid")).toList();
    }

    @Test
    void rejectsAllocatedOrOutOfRangeAddresses() {
        assertThat(ip("a", "\"clusterIP\":\"10.96.0.9\",")).isEqualTo("10.96.0.9");
        var taken =
                cluster.failure(
                        call("POST", SERVICES, service("b", "\"clusterIP\":\"10.96.0.9\",")));
        assertThat(taken.code()).isEqualTo(422);
        assertThat(taken.getMessage())
                .contains("failed to allocate IP 10.96.0.9: provided IP is already allocated");
        var foreign =
                cluster.failure(
                        call("POST", SERVICES, service("b", "\"clusterIP\":\"192.168.0.1\",")));
        assertThat(foreign.getMessage())
                .contains(
                        "the provided IP (192.168.0.1) is not in the valid range. The range of"
                                + " valid IPs is 10.96.0.0/16");
    }

    @Test
    void releasesAddresses() {
        ip("a", "\"clusterIP\":\"10.96.0.9\",");
        cluster.delete(SERVICES + "/a");
        assertThat(ip("b", "\"clusterIP\":\"10.96.0.9\",")).isEqualTo("10.96.0.9");
    }

    @Test
    void keepsTheAddressThroughUpdates() {
        String before = ip("a", "");
        var after = cluster.merge(SERVICES + "/a", "{\"metadata\":{\"labels\":{\"x\":\"y\"}}}");
        assertThat(Json.text(after, "spec", "clusterIP")).isEqualTo(before);
    }

    @Test
    void allocatesNoIpForHeadlessAndExternalNameServices() {
        assertThat(ip("a", "\"clusterIP\":\"None\",")).isEqualTo("None");
        assertThat(ip("b", "\"type\":\"ExternalName\",\"externalName\":\"x.example\",")).isEmpty();
    }

    /** Upstream's controllers rely on the IP families. */
    @Test
    void headlessServicesHaveIpFamilies() {
        String body =
                "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"clusterIP\":\"None\"%s,"
                        + "\"ports\":[{\"port\":80}]}}";
        var chosen =
                cluster.post(SERVICES, body.formatted("a", ",\"selector\":{\"a\":\"b\"}"))
                        .path("spec");
        assertThat(chosen.path("clusterIPs")).hasToString("[\"None\"]");
        assertThat(chosen.path("ipFamilies")).hasToString("[\"IPv4\"]");
        assertThat(chosen.path("ipFamilyPolicy").asString()).isEqualTo("SingleStack");

        var any = cluster.post(SERVICES, body.formatted("b", "")).path("spec");
        assertThat(any.path("ipFamilies")).hasToString("[\"IPv4\",\"IPv6\"]");
        assertThat(any.path("ipFamilyPolicy").asString()).isEqualTo("RequireDualStack");
    }

    @Test
    void aSingleStackServiceHasOneClusterIp() {
        assertThatThrownBy(() ->
                        ip(
                                "a",
                                "\"clusterIP\":\"10.96.0.9\",\"clusterIPs\":[\"10.96.0.9\",\"fd00::9\"],"))
                .hasMessageContaining("when multiple cluster IPs are specified");
    }

    @Test
    void rejectsServicesThatRequireIpv6() {
        assertThatThrownBy(() -> ip("a", "\"ipFamilyPolicy\":\"RequireDualStack\","))
                .hasMessageEndingWith(
                        "\"RequireDualStack\": this cluster is not configured for dual-stack"
                                + " services");
        assertThatThrownBy(() -> ip("a", "\"ipFamilies\":[\"IPv6\"],"))
                .hasMessageEndingWith(
                        "spec.ipFamilies[0]: Invalid value: \"IPv6\": not configured on this"
                                + " cluster");
        assertThat(ip("a", "\"ipFamilyPolicy\":\"PreferDualStack\",")).startsWith("10.96.");
    }

    @Test
    void allocatesAndReleasesNodePorts() {
        var created = cluster.post(SERVICES, service("a", "\"type\":\"NodePort\","));
        int port = nodePort(created);
        assertThat(port).isBetween(30000, 32767);
        String same =
                "{\"metadata\":{\"name\":\"b\"},\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80,\"nodePort\":%d}]}}"
                        .formatted(port);
        assertThat(cluster.failure(call("POST", SERVICES, same)).getMessage())
                .contains(
                        "spec.ports[0].nodePort: Invalid value: %d: provided port is already allocated"
                                .formatted(port));
        cluster.merge(
                SERVICES + "/a",
                "{\"spec\":{\"type\":\"ClusterIP\",\"ports\":[{\"port\":80,\"protocol\":\"TCP\"}]}}");
        assertThat(nodePort(cluster.post(SERVICES, same))).isEqualTo(port);
        assertThat(
                        cluster.failure(
                                        call(
                                                "POST",
                                                SERVICES,
                                                same.replace("" + port, "80")
                                                        .replace("\"b\"", "\"c\"")))
                                .getMessage())
                .contains("The range of valid ports is 30000-32767");
    }

    @Test
    void allocatesAHealthCheckPortForLoadBalancersWithLocalTraffic() {
        var local = "\"type\":\"LoadBalancer\",\"externalTrafficPolicy\":\"Local\",";
        var created = cluster.post(SERVICES, service("a", local));
        int port = Json.at(created, "spec", "healthCheckNodePort").asInt(0);
        assertThat(port).isBetween(30_000, 32_767).isNotEqualTo(nodePort(created));
        var taken =
                cluster.failure(
                        call(
                                "POST",
                                SERVICES,
                                service("b", local + "\"healthCheckNodePort\":" + port + ",")));
        assertThat(taken.getMessage()).contains("provided port is already allocated");

        ((ObjectNode) created.path("spec")).put("externalTrafficPolicy", "Cluster");
        var changed = cluster.put(SERVICES + "/a", created);
        assertThat(changed.path("spec").has("healthCheckNodePort")).isFalse();
        var again = local + "\"healthCheckNodePort\":" + port + ",";
        assertThat(cluster.post(SERVICES, service("b", again)).path("spec"))
                .contains(Json.at(created, "spec", "healthCheckNodePort"));

        var useless =
                cluster.failure(
                        call("POST", SERVICES, service("c", "\"healthCheckNodePort\":31999,")));
        assertThat(useless.getMessage()).contains("may only be set when `type` is 'LoadBalancer'");
    }

    @Test
    void releasesTheAllocationsOfARejectedService() {
        ip("a", "");
        for (var claims : List.of("/registry/ranges/", "/registry/ipaddresses/")) {
            var before = cluster.store.list(claims, null, 0, 0).entries().size();
            cluster.failure(call("POST", SERVICES, service("a", "\"type\":\"NodePort\",")));
            assertThat(cluster.store.list(claims, null, 0, 0).entries()).hasSize(before);
        }
    }

    @Test
    void repairsAllocationsAtStartup() {
        String ip = ip("a", "");
        String key = "/registry/ipaddresses/" + ip;
        var entry = cluster.store.get(key);
        cluster.store.delete(key, entry.modRevision());
        var again = new TestServer(Clock.systemUTC(), cluster.store);
        assertThat(cluster.store.get(key)).isNotNull();
        again.server.close();
    }
}
