package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Tests that objects whose cost is the product of their list sizes stay within a node's limits. */
@Timeout(600)
@Tag("integration")
class RuleExplosionTest {

    private static final String CORE = "/api/v1/namespaces/loud";
    private static final String POLICIES =
            "/apis/networking.k8s.io/v1/namespaces/loud/networkpolicies";

    /** Expanded in full, each product would be more than 100 MB of rules. */
    private static final int MAX_TRANSACTION_BYTES = 8 << 20;

    @Test
    void ordinaryWorkloadsRunAlongsideLargePoliciesAndServices() throws Exception {
        try (var errorCollector = LoggedErrorCollector.collect();
                var tenantCluster = MultiTenantCluster.simulated();
                var network = new NodeNetworkFixture(tenantCluster.kubeconfig());
                var work = new BaselineWorkload(tenantCluster);
                var loud = new NoisyTenant(tenantCluster.server(), tenantCluster.kubeconfig())) {
            runPod(loud);
            createPolicy(loud, "enforced", 2_000);
            createPolicy(loud, "rejected", 6_000);
            createService(loud);

            loud.await(
                    CORE + "/events?fieldSelector=involvedObject.name=rejected", "PolicyRejected");
            loud.await(CORE + "/events?fieldSelector=involvedObject.name=wide", "200 of its 250");
            loud.await(
                    CORE + "/events?fieldSelector=involvedObject.name=wide",
                    "only 200 of its endpoints");
            work.runToCompletion("ordinary", network);

            var scripts = network.scripts();
            assertThat(scripts.stream().mapToInt(String::length).max().orElseThrow())
                    .isLessThan(MAX_TRANSACTION_BYTES);
            var all = String.join("", scripts);
            assertThat(all.contains(address(1_999)))
                    .as("the last peer of the enforced policy")
                    .isTrue();
            assertThat(all.contains(address(2_000))).as("a peer of the rejected policy").isFalse();
            assertThat(all.contains("198.51.100.1 . tcp . 100 "))
                    .as("the Service's last port")
                    .isTrue();
            errorCollector.assertNone();
        }
    }

    private static void runPod(NoisyTenant loud) throws IOException, InterruptedException {
        loud.await(CORE + "/serviceaccounts", "\"default\"");
        create(
                loud,
                CORE + "/pods",
                """
                {"metadata": {"name": "p"}, "spec": {"containers": [{"name": "c", "image": "busybox:1.36"}]}}
                """);
        loud.await(CORE + "/pods/p", "\"podIP\"");
    }

    /** No two are adjacent, so that they do not merge into a range. */
    private static String address(int number) {
        return "172.20.%d.%d".formatted(number / 100, number % 100 * 2 + 10);
    }

    /** Creates a policy with one rule of {@code size} peers times {@code size} ports. */
    private static void createPolicy(NoisyTenant loud, String name, int size)
            throws IOException, InterruptedException {
        create(
                loud,
                POLICIES,
                """
                {"metadata": {"name": "%s"}, "spec": {"podSelector": {}, "ingress": [{"from": [%s], "ports": [%s]}]}}
                """
                        .formatted(
                                name,
                                list(
                                        size,
                                        i ->
                                                "{\"ipBlock\": {\"cidr\": \"%s/32\"}}"
                                                        .formatted(address(i))),
                                list(size, i -> "{\"port\": %d}".formatted(2 * i + 1))));
    }

    /** 100 ports times 250 external addresses times 250 endpoints. */
    private static void createService(NoisyTenant loud) throws IOException, InterruptedException {
        var ports = list(100, i -> "{\"name\": \"p%d\", \"port\": %d}".formatted(i, i + 1));
        create(
                loud,
                "/apis/discovery.k8s.io/v1/namespaces/loud/endpointslices",
                """
                {"metadata": {"name": "wide", "labels": {"kubernetes.io/service-name": "wide"}},
                 "addressType": "IPv4", "ports": [%s], "endpoints": [%s]}
                """
                        .formatted(
                                ports,
                                list(
                                        250,
                                        i ->
                                                "{\"addresses\": [\"203.0.113.%d\"]}"
                                                        .formatted(i + 1))));
        create(
                loud,
                CORE + "/services",
                """
                {"metadata": {"name": "wide"}, "spec": {"ports": [%s], "externalIPs": [%s]}}
                """
                        .formatted(ports, list(250, i -> "\"198.51.100.%d\"".formatted(i + 1))));
    }

    private static String list(int size, IntFunction<String> element) {
        return IntStream.range(0, size).mapToObj(element).collect(joining(", "));
    }

    private static void create(NoisyTenant loud, String path, String json)
            throws IOException, InterruptedException {
        var response = loud.create(path, json);
        assertThat(response.code()).as(response.text()).isEqualTo(201);
    }
}
