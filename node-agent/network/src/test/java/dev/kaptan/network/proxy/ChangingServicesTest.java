package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Open connections, UDP flows and clients while a Service changes. */
@RequiresNetworkNamespaces
class ChangingServicesTest {

    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan", "10.211.0.0/16", "10.96.0.0/16", null, Set.of("node"), null, true);

    private static final String TWO = "2 ready endpoints";
    private static final String ONE = "1 ready endpoint, on this node";
    private static final String NONE = "no endpoints";
    private static final String UNREACHABLE = "Network is unreachable";

    private static TestNetwork testNetwork;
    private NftTableSyncer reconciler;

    @BeforeAll
    static void setUp() throws Exception {
        testNetwork = new TestNetwork(TestFamily.IPV4);
    }

    @AfterAll
    static void tearDown() throws Exception {
        testNetwork.close();
    }

    @BeforeEach
    void start() {
        reconciler =
                new NftTableSyncer(
                        new NftScriptWriter(SETTINGS),
                        new DirectPrivilegedHostAccess(),
                        new NetlinkConntrack());
    }

    private void serve(String setUp) throws Exception {
        var scenario = new ServiceScenario(1, setUp);
        write(scenario.service(), List.of(scenario.slice()));
    }

    private void write(Service service, List<EndpointSlice> slices) throws Exception {
        reconciler.replace(
                "default/s1",
                ServiceRulePlanner.of(
                        new ServicePortReader(SETTINGS, () -> "").of(service, slices, _ -> {}),
                        AddressClaims.of(null, null)));
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
    }

    /** Rows of service-traffic.tsv, "change during an open flow (same client port)". */
    @ParameterizedTest
    @CsvSource({
        "1 ready endpoint on this node, p1, only an unready endpoint, refused",
        "1 ready endpoint on this node, p1, 1 unready endpoint (p1); 1 terminating that serves"
                + " (p2), p2",
        "1 ready endpoint on this node, p1, no endpoints, refused",
        "1 ready endpoint on this node, p1, 1 ready endpoint that has no such socket, refused",
        "no endpoints, refused, 1 ready endpoint on this node, p1",
        "only an unready endpoint, refused, 1 ready endpoint on this node, p1"
    })
    void aFlowFollowsItsService(String before, String first, String after, String then)
            throws Exception {
        serve(unescape(before));
        try (var socket = testNetwork.pod.call(() -> new DatagramSocket())) {
            var response = EchoClient.exchange(socket, "10.96.1.1", 80);
            assertThat(response).startsWith(first);

            serve(unescape(after));

            assertThat(EchoClient.exchange(socket, "10.96.1.1", 80)).startsWith(then);
        }
    }

    /** Rows of service-traffic.tsv, "UDP flow older than the Service". */
    @ParameterizedTest
    @CsvSource({
        "c, 10.96.1.1, 80",
        "node, 10.96.1.1, 80",
        "out, 192.168.77.1, 30001",
        "node, 192.168.77.1, 30001"
    })
    void aFlowOlderThanItsServiceReachesIt(String from, String address, int port) throws Exception {
        reconciler.replace("default/s1", List.of());
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        var client =
                from.equals("c")
                        ? testNetwork.pod
                        : from.equals("out") ? testNetwork.outside : testNetwork.node;
        try (var socket = client.call(() -> new DatagramSocket())) {
            socket.setSoTimeout(700);
            for (int i = 0; i < 2; i++) {
                assertThat(EchoClient.exchange(socket, address, port))
                        .isIn(EchoClient.REJECTED, EchoClient.TIME_OUT);
            }
            serve(ONE);
            socket.setSoTimeout(30_000);
            assertThat(EchoClient.exchange(socket, address, port)).startsWith("p1");
        }
    }

    /** This is the path that a rootless agent uses. */
    @ParameterizedTest
    @ValueSource(strings = {"perl", "python3"})
    void deletesConntrackEntriesThroughHostScripts(String program) throws Exception {
        var host = new DirectPrivilegedHostAccess();
        var some =
                new PrivilegedHostAccess() {
                    @Override
                    public String runNft(String script) throws IOException, InterruptedException {
                        return host.runNft(script);
                    }

                    @Override
                    public String output(List<String> command) throws InterruptedException {
                        return command.getFirst().equals(program) ? host.output(command) : null;
                    }

                    @Override
                    public void setKernelFlag(Path file, boolean on) {}
                };
        reconciler =
                new NftTableSyncer(new NftScriptWriter(SETTINGS), some, new ScriptConntrack(some));
        aFlowFollowsItsService(
                "1 ready endpoint on this node",
                "p1",
                "1 unready endpoint (p1); 1 terminating that serves (p2)",
                "p2");
    }

    /** The table's text contains commas. */
    private static String unescape(String text) {
        return text.replace(';', ',');
    }

    @Test
    void aFlowKeepsItsEndpointWhileOthersChange() throws Exception {
        serve(TWO);
        try (var socket = testNetwork.pod.call(() -> new DatagramSocket())) {
            var first = EchoClient.exchange(socket, "10.96.1.1", 80);
            for (var change : List.of("2 ready endpoints; on the other node", TWO)) {
                serve(change);
                assertThat(EchoClient.exchange(socket, "10.96.1.1", 80)).isEqualTo(first);
            }
        }
    }

    @Test
    void aConnectionKeepsItsEndpointWhenTheServiceChanges() throws Exception {
        serve(ONE);
        try (var socket =
                testNetwork.pod.call(() -> {
                    var connection = new Socket();
                    connection.connect(new InetSocketAddress("10.96.1.1", 80), 30_000);
                    return connection;
                })) {
            var responses = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            var first = responses.readLine();
            for (var change : List.of(TWO, "only an unready endpoint", NONE)) {
                serve(change);
                socket.getOutputStream().write('?');
                assertThat(responses.readLine()).isEqualTo(first);
            }
            assertThat(new EchoClient(testNetwork.pod, null).request("tcp", "10.96.1.1", 80))
                    .isEqualTo(EchoClient.REJECTED);
        }
    }

    /** Chains created later must handle every protocol, not only the first one used. */
    @Test
    void routesBothProtocolsRegardlessOfChainCreationOrder() throws Exception {
        for (var change : List.of(NONE, ONE, TWO, "sessionAffinity ClientIP, " + TWO, ONE, TWO)) {
            serve(change);
            for (var protocol : List.of("tcp", "udp")) {
                for (var target : List.of("10.96.1.1", "172.30.1.1", "172.30.2.1")) {
                    assertThat(new EchoClient(testNetwork.pod, null).request(protocol, target, 80))
                            .as(change + " by " + protocol)
                            .startsWith(change.equals(NONE) ? EchoClient.REJECTED : "p");
                }
                assertThat(
                                new EchoClient(testNetwork.pod, null)
                                        .request(protocol, TestNetwork.NODE, 30001))
                        .as(change + " by " + protocol)
                        .startsWith(change.equals(NONE) ? EchoClient.REJECTED : "p");
            }
        }
    }

    @Test
    void theOlderServiceKeepsASharedExternalIpUntilDeleted() throws Exception {
        serve(ONE);
        var second = new ServiceScenario(2, "1 ready endpoint, on the other node");
        var service = second.service();
        service.getSpec().setExternalIPs(List.of("172.30.1.1"));
        reconciler.replace(
                "default/s2",
                ServiceRulePlanner.of(
                        new ServicePortReader(SETTINGS, () -> "")
                                .of(service, List.of(second.slice()), _ -> {}),
                        AddressClaims.of(null, null)));
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        var client = new EchoClient(testNetwork.outside, null);
        assertThat(client.request("tcp", "172.30.1.1", 80)).startsWith("p1");

        reconciler.replace("default/s1", List.of());
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        assertThat(client.request("tcp", "172.30.1.1", 80)).startsWith("r1");
    }

    /** As with a host-network Pod on another node, the kernel does no NAT. */
    @Test
    void anExternalAddressMayBeTheEndpointItself() throws Exception {
        var scenario = new ServiceScenario(1, "1 ready endpoint, on the other node");
        var service = scenario.service();
        service.getSpec().setExternalIPs(List.of("192.168.77.2"));
        service.getSpec().getPorts().forEach(port -> port.setPort(TestNetwork.TARGET_PORT));
        var slice = scenario.slice();
        slice.getEndpoints().getFirst().setAddresses(List.of("192.168.77.2"));
        testNetwork.serve(testNetwork.otherNode, "n2", TestNetwork.TARGET_PORT);
        write(service, List.of(slice));

        for (var protocol : List.of("tcp", "udp")) {
            for (var from : List.of(testNetwork.pod, testNetwork.node)) {
                assertThat(
                                new EchoClient(from, null)
                                        .request(protocol, "192.168.77.2", TestNetwork.TARGET_PORT))
                        .startsWith("n2");
            }
        }
    }

    @Test
    void aFlowEndsWithItsExternalAddress() throws Exception {
        serve(ONE);
        try (var socket = testNetwork.pod.call(() -> new DatagramSocket())) {
            assertThat(EchoClient.exchange(socket, "172.30.1.1", 80)).startsWith("p1");
            var scenario = new ServiceScenario(1, ONE);
            var service = scenario.service();
            service.getSpec().setExternalIPs(List.of());

            write(service, List.of(scenario.slice()));

            socket.setSoTimeout(700);
            assertThat(EchoClient.exchange(socket, "172.30.1.1", 80))
                    .isEqualTo(EchoClient.TIME_OUT);
        }
    }

    /** The kernel accepts every transaction between states of random Services. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theKernelAcceptsEveryChange(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        var changes = new RandomServices(random);
        var ports = new ServicePortReader(ServicePlanTest.SETTINGS, () -> "");
        var own =
                new NftTableSyncer(
                        new NftScriptWriter(ServicePlanTest.SETTINGS),
                        new DirectPrivilegedHostAccess(),
                        new NetlinkConntrack());
        for (int step = 0; step < 25; step++) {
            for (int i = 0; i < 2; i++) {
                var service = changes.service(random.nextInt(RandomServices.NAMES));
                own.replace(
                        ObjectKey.of(service).toString(),
                        random.nextInt(4) == 0
                                ? List.of()
                                : ServiceRulePlanner.of(
                                        ports.of(service, changes.slices(service), _ -> {}),
                                        AddressClaims.of(null, null)));
            }
            assertThatCode(() ->
                            testNetwork.node.call(() -> {
                                own.write();
                                return null;
                            }))
                    .as("seed %d, step %d", seed, step)
                    .doesNotThrowAnyException();
        }
    }

    /**
     * A tenant's Pod must not intercept a database on the host, and neither may the reject rules of
     * Services.
     */
    @Test
    void aHostProcessKeepsThePortsItListensOn() throws Exception {
        var scenario = new ServiceScenario(1, ONE);
        var service = scenario.service();
        service.getSpec().setExternalIPs(List.of(TestNetwork.NODE));
        for (var port : service.getSpec().getPorts()) {
            port.setPort(TestNetwork.TARGET_PORT);
            port.setNodePort(TestNetwork.TARGET_PORT);
        }
        write(service, List.of(scenario.slice()));
        var outside = new EchoClient(testNetwork.outside, null);
        var node = new EchoClient(testNetwork.node, null);
        assertThat(outside.request("tcp", TestNetwork.NODE, TestNetwork.TARGET_PORT))
                .startsWith("p1");

        reconciler.replace(
                "/machine",
                HostListeningPorts.claims(
                        testNetwork.node.call(() -> new HostListeningPorts(IpFamily.IPV4).read())));
        for (var slices : List.of(List.of(scenario.slice()), List.<EndpointSlice>of())) {
            write(service, slices);
            for (var protocol : List.of("tcp", "udp")) {
                assertThat(outside.request(protocol, TestNetwork.NODE, TestNetwork.TARGET_PORT))
                        .startsWith("n1");
                assertThat(node.request(protocol, TestNetwork.NODE, TestNetwork.TARGET_PORT))
                        .startsWith("n1");
                assertThat(node.request(protocol, "127.0.0.1", TestNetwork.TARGET_PORT))
                        .startsWith("n1");
            }
        }
        reconciler.replace("/machine", List.of());
    }

    /** Ingresses and DNS are served this way. */
    @Test
    void aHostServerReplacesMissingEndpoints() throws Exception {

        var scenario = new ServiceScenario(1, "externalTrafficPolicy Local; " + NONE);
        var service = scenario.service();
        var ports = new ServicePortReader(SETTINGS, () -> "");
        ports.setHostProxy(
                ObjectKey.of(service), new HostProxyEndpoint(Map.of(80, TestNetwork.TARGET_PORT)));
        testNetwork.node.call(() -> ports.allocateHostPorts(_ -> service, Set.of()));
        reconciler.replace(
                "default/s1",
                ServiceRulePlanner.of(
                        ports.of(service, List.of(scenario.slice()), _ -> {}),
                        AddressClaims.of(null, null)));
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        var pod = new EchoClient(testNetwork.pod, null);
        var node = new EchoClient(testNetwork.node, null);
        assertThat(pod.request("tcp", scenario.balancerAddress(), 80)).isEqualTo("n1 10.211.0.99");
        assertThat(pod.request("tcp", scenario.clusterAddress(), 80)).isEqualTo("n1 10.211.0.99");
        assertThat(node.request("tcp", scenario.balancerAddress(), 80)).startsWith("n1");
        assertThat(node.request("tcp", "127.0.0.1", 80)).startsWith("n1");
        assertThat(node.request("tcp", "127.0.0.1", TestNetwork.TARGET_PORT))
                .as("connections that no Service leads keep their client's address")
                .isEqualTo("n1 127.0.0.1");

        ports.setHostProxy(ObjectKey.of(service), null);
        reconciler.replace(
                "default/s1",
                ServiceRulePlanner.of(
                        ports.of(service, List.of(scenario.slice()), _ -> {}),
                        AddressClaims.of(null, null)));
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        assertThat(pod.request("tcp", scenario.balancerAddress(), 80))
                .isEqualTo(EchoClient.REJECTED);
    }

    /** Docker's rules forward known traffic and drop the rest. */
    @Test
    void otherHostsReachServicesThroughDockersFirewall() throws Exception {
        serve(ONE);
        testNetwork.node.sh(
                """
                iptables -P FORWARD DROP
                iptables -N DOCKER-USER
                iptables -A DOCKER-USER -j RETURN
                iptables -A FORWARD -j DOCKER-USER
                iptables -A FORWARD -o pods -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
                iptables -A FORWARD -i pods -j ACCEPT
                """);
        var firewall =
                new HostFirewall(
                        new DirectPrivilegedHostAccess(), SETTINGS.table(), SETTINGS.podNetwork());
        var client = new EchoClient(testNetwork.outside, null);
        assertThat(client.withShortTimeout().request("tcp", TestNetwork.NODE, 30001))
                .isEqualTo(EchoClient.TIME_OUT);

        testNetwork.node.call(() -> {
            firewall.open(List.of());
            firewall.open(List.of());
            return null;
        });
        assertThat(client.request("tcp", TestNetwork.NODE, 30001)).startsWith("p1");

        testNetwork.node.call(() -> {
            firewall.remove();
            return null;
        });
        assertThat(client.withShortTimeout().request("tcp", TestNetwork.NODE, 30001))
                .isEqualTo(EchoClient.TIME_OUT);
        testNetwork.node.sh("iptables -P FORWARD ACCEPT\niptables -F");
    }

    /** For example, an offline host or one that reaches only its own subnet. */
    @Test
    void aHostWithoutADefaultRouteReachesServices() throws Exception {
        serve(ONE);
        var routes =
                new ServiceCidrRouteInstaller(
                        new DirectPrivilegedHostAccess(),
                        SETTINGS.podNetwork(),
                        List.of("10.96.0.0/16", "172.30.0.0/16"));
        var client = new EchoClient(testNetwork.node, null);
        testNetwork.node.sh("ip route delete default");
        try {
            assertThatThrownBy(() -> client.request("tcp", "10.96.1.1", 80))
                    .hasMessage(UNREACHABLE);
            testNetwork.node.call(() -> {
                routes.add();
                routes.add();
                return null;
            });
            for (var protocol : List.of("tcp", "udp")) {
                assertThat(client.request(protocol, "10.96.1.1", 80)).startsWith("p1");
                assertThat(client.request(protocol, "172.30.2.1", 80)).startsWith("p1");
            }
            testNetwork.node.call(() -> {
                routes.remove();
                return null;
            });
            assertThatThrownBy(() -> client.request("tcp", "10.96.1.1", 80))
                    .hasMessage(UNREACHABLE);
        } finally {
            testNetwork.node.sh("ip route add default via 192.168.77.100");
        }
    }

    @Test
    void restoresARemovedTable() throws Exception {
        serve(ONE);
        testNetwork.node.sh("nft flush ruleset");
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
        assertThat(new EchoClient(testNetwork.pod, null).request("tcp", "10.96.1.1", 80))
                .startsWith("p1");
    }
}
