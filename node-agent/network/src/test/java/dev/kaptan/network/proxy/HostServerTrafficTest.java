package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;

/** Tests with real packets how Pods reach host ports and the agent's own servers. */
@RequiresNetworkNamespaces
@Timeout(300)
@ParameterizedClass
@EnumSource(TestFamily.class)
class HostServerTrafficTest {

    private static final String DNS = "10.96.0.10";
    private static final String INGRESS = "10.96.0.80";
    private static final int DNS_PORT = 5300;
    private static final int HOST_PORT = 8088;

    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan",
                    "10.211.0.0/16",
                    "10.96.0.0/16",
                    null,
                    Set.of("node"),
                    new ProxySettings.HostDns(DNS, DNS_PORT),
                    false);

    private static ProxySettings settings;
    private static TestNetwork network;

    private final NftTableSyncer rules =
            new NftTableSyncer(
                    new NftScriptWriter(settings),
                    new DirectPrivilegedHostAccess(),
                    new NetlinkConntrack());
    private final EchoClient pod = new EchoClient(network.pod, null);

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        network = new TestNetwork(family);
        settings = family.of(SETTINGS);
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        network.close();
    }

    private void write() throws Exception {
        network.node.call(() -> {
            rules.write();
            return null;
        });
    }

    private static Service service(String name, String address, int port) {
        var spec =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withClusterIP(address);
        for (var protocol : List.of("TCP", "UDP")) {
            spec.addNewPort().withName(protocol).withProtocol(protocol).withPort(port).endPort();
        }
        return network.family.of(spec.endSpec().build());
    }

    /** Routes DNS and the Ingress to ports of the node, whether or not anything listens there. */
    private void route(int ingressPort) throws Exception {
        var reader = new ServicePortReader(settings, () -> "");
        var ingress = service("ingress", INGRESS, 80);
        var server = new HostProxyEndpoint(Map.of(80, ingressPort));
        reader.setHostProxy(ObjectKey.of(ingress), server);
        rules.replace("server", server.claims(settings.bridgeAddress()));
        for (var service : List.of(ingress, service("dns", DNS, 53))) {
            rules.replace(
                    service.getMetadata().getName(),
                    ServiceRulePlanner.of(
                            reader.of(service, List.of(), _ -> {}), AddressClaims.of(null, null)));
        }
        write();
    }

    @Test
    void aStoppedAgentRefusesNeitherDnsNorIngressClients() throws Exception {
        route(8001);
        var impatient = pod.withShortTimeout();

        assertThat(impatient.request("udp", DNS, 53)).isEqualTo(EchoClient.TIME_OUT);
        assertThat(impatient.request("tcp", DNS, 53)).isEqualTo(EchoClient.TIME_OUT);
        assertThat(impatient.request("tcp", INGRESS, 80)).isEqualTo(EchoClient.TIME_OUT);
        for (var protocol : List.of("tcp", "udp")) {
            assertThat(pod.request(protocol, TestNetwork.BRIDGE, 8009))
                    .as("other ports")
                    .isEqualTo(EchoClient.REJECTED);
        }
    }

    @Test
    void aWaitingConnectionReachesTheRestartedProxyAtItsNewPort() throws Exception {
        route(8001);
        var response = new FutureTask<>(() -> pod.request("tcp", INGRESS, 80));
        Thread.ofVirtual().start(response);
        assertThat(pod.withShortTimeout().request("tcp", INGRESS, 80))
                .isEqualTo(EchoClient.TIME_OUT);

        network.serve(network.node, "restarted", 8002);
        route(8002);

        assertThat(response.get()).startsWith("restarted");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 192.168.77.100", "192.168.77.100, 127.0.0.1"})
    void theSourceRangesOfAProxyHoldAtTheAddressesOfTheHost(String admitted, String excluded)
            throws Exception {
        var open =
                family.of(
                        new ProxySettings(
                                "kaptan",
                                "10.211.0.0/16",
                                "10.96.0.0/16",
                                null,
                                Set.of("node"),
                                null,
                                true));
        var ingress = service("ingress", INGRESS, 80);
        ingress.getMetadata()
                .setAnnotations(
                        Map.of(
                                "service.beta.kubernetes.io/load-balancer-source-ranges",
                                family.of(admitted) + family.ipFamily().select("/32", "/128")));
        var reader = new ServicePortReader(open, () -> "");
        reader.hostPorts().advertise(family.of(TestNetwork.NODE));
        reader.setHostProxy(
                ObjectKey.of(ingress), new HostProxyEndpoint(Map.of(80, TestNetwork.TARGET_PORT)));
        var table =
                new NftTableSyncer(
                        new NftScriptWriter(open),
                        new DirectPrivilegedHostAccess(),
                        new NetlinkConntrack());
        network.node.sh("nft flush ruleset");
        network.node.call(() -> {
            reader.allocateHostPorts(_ -> ingress, Set.of());
            table.replace(
                    "ingress",
                    ServiceRulePlanner.of(
                            reader.of(ingress, List.of(), _ -> {}), AddressClaims.of(null, null)));
            table.write();
            return null;
        });
        var clients =
                Map.of(
                        "127.0.0.1",
                        new EchoClient(network.node, null),
                        "192.168.77.100",
                        new EchoClient(network.outside, "192.168.77.100"));
        var targets = Map.of("127.0.0.1", "127.0.0.1", "192.168.77.100", TestNetwork.NODE);

        assertThat(clients.get(admitted).request("tcp", targets.get(admitted), 80))
                .startsWith("n1");
        assertThat(
                        clients.get(excluded)
                                .withShortTimeout()
                                .request("tcp", targets.get(excluded), 80))
                .isEqualTo(EchoClient.TIME_OUT);
    }

    @Test
    void aPodReachesTheHostPortOfItsOwnNodeAtTheSharedAddress() throws Exception {
        rules.replace("a", hostPort("127.0.0.2", "10.211.1.11"));
        write();
        assertThat(pod.request("tcp", TestNetwork.BRIDGE, HOST_PORT))
                .as("only another node has it")
                .startsWith("r1");

        rules.replace("b", hostPort("127.0.0.3", "10.211.0.11"));
        write();
        // Without br_netfilter, a reply on the bridge would bypass the address translation.
        network.p1.sh("ip route add 10.211.0.99 via " + TestNetwork.BRIDGE);
        assertThat(pod.request("tcp", TestNetwork.BRIDGE, HOST_PORT)).startsWith("p1");
    }

    private static List<NftElementClaim> hostPort(String nodeLoopback, String podAddress) {
        return new PodHostPort(
                        "tcp",
                        nodeLoopback,
                        HOST_PORT,
                        network.family.of(podAddress),
                        TestNetwork.TARGET_PORT,
                        settings.bridgeAddress())
                .claims();
    }
}
