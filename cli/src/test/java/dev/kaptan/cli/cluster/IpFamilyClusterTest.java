package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Tests that Nodes, Pods, Services and their endpoints have the IP families of their cluster. */
@Tag("integration")
class IpFamilyClusterTest {
    private static final String OBJECTS =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: default, labels: {app: web}}
            spec: {containers: [{name: main, image: "example.org/web:1"}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web, namespace: default}
            spec: {selector: {app: web}, ipFamilyPolicy: PreferDualStack, ports: [{port: 80}]}
            """;

    @ParameterizedTest
    @EnumSource(names = {"IPV6", "DUAL"})
    void inAStandaloneCluster(ClusterIpFamily family, @TempDir Path folder) throws Exception {
        try (var cluster = InProcessCluster.simulated(folder.resolve("data"), family)) {
            check(cluster.client(), family);
            assertThat(cluster.client().pods().inNamespace("default").withName("web").getLog())
                    .contains("simulated");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"IPV6", "DUAL"})
    void inMemory(ClusterIpFamily family) {
        try (var cluster = KaptanCluster.builder().nodes(1).ipFamily(family.toString()).start()) {
            check(cluster.client(), family);
        }
    }

    private static void check(KubernetesClient client, ClusterIpFamily family) {
        var families = family.select("IPv4", "IPv6");
        client.load(new ByteArrayInputStream(OBJECTS.getBytes(StandardCharsets.UTF_8))).create();
        var endpoints =
                TestCluster.await(
                        "an endpoint of each family",
                        () -> endpoints(client),
                        found -> found.size() == families.size());

        var status = client.pods().inNamespace("default").withName("web").get().getStatus();
        assertThat(status.getPodIPs()).map(PodIP::getIp).containsExactlyElementsOf(endpoints);
        var node = client.nodes().withName("node-1").get();
        var hostIps = family.select("127.0.0.1", "::1");
        assertThat(status.getHostIPs()).map(HostIP::getIp).isEqualTo(hostIps);
        assertThat(node.getStatus().getAddresses())
                .map(NodeAddress::getAddress)
                .containsSequence(hostIps);
        assertThat(node.getSpec().getPodCIDRs())
                .isEqualTo(family.select("10.244.0.0/24", "fd00:10:244::/64"))
                .zipSatisfy(
                        endpoints,
                        (cidr, ip) ->
                                assertThat(IpPrefix.parse(cidr).contains(IpAddress.parse(ip)))
                                        .isTrue());
        var service = client.services().inNamespace("default").withName("web").get().getSpec();
        assertThat(service.getIpFamilies()).isEqualTo(families);
        assertThat(service.getClusterIPs()).hasSameSizeAs(families);

        var dryRun =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withName("dry")
                        .endMetadata()
                        .withNewSpecLike(service)
                        .withClusterIP(null)
                        .withClusterIPs(List.of())
                        .endSpec()
                        .build();
        assertThat(
                        client.resource(dryRun)
                                .inNamespace("default")
                                .dryRun()
                                .create()
                                .getSpec()
                                .getClusterIPs())
                .hasSameSizeAs(families)
                .allMatch(ip -> ip.endsWith(".0.0") || ip.endsWith("::"));
        var pods = client.pods().inNamespace("default");
        assertThat(pods.withField("status.podIP", status.getPodIP()).list().getItems()).hasSize(1);
        assertThat(pods.withField("status.podIPs", status.getPodIP()).list().getItems()).isEmpty();
    }

    /** Returns the Service's endpoints, IPv4 first. */
    private static List<String> endpoints(KubernetesClient client) {
        return client
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withLabel("kubernetes.io/service-name", "web")
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .sorted()
                .toList();
    }
}
