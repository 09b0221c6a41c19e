package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.network.policy.Packet;
import dev.kaptan.network.policy.RandomPolicyChanges;
import dev.kaptan.network.policy.ReferenceCluster;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Real packets between network namespaces pass exactly when the NetworkPolicy documentation allows
 * them.
 */
@RequiresNetworkNamespaces
@ParameterizedClass
@EnumSource(TestFamily.class)
class PolicyTrafficTest {

    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan",
                    "10.211.0.0/16",
                    "10.96.0.0/16",
                    null,
                    Set.of("node"),
                    new ProxySettings.HostDns("10.96.0.10", 5353),
                    true);

    private static final String CLIENT = "10.211.0.99";
    private static final String P1 = "10.211.0.11";
    private static final String P2 = "10.211.0.12";
    private static final String R1 = "10.211.1.11";
    private static final String C2 = "10.211.1.99";
    private static final String OUTSIDE = "192.168.77.100";

    private static ProxySettings settings;
    private static TestNetwork testNetwork;
    private static Map<String, NamespaceHost> hosts;

    private final NftTableSyncer reconciler =
            new NftTableSyncer(
                    new NftScriptWriter(settings),
                    new DirectPrivilegedHostAccess(),
                    new NetlinkConntrack());
    private final Set<String> owners = new HashSet<>();
    private final ReferenceCluster cluster = new ReferenceCluster();
    private final RandomPolicyChanges changes = changes(1);

    private static RandomPolicyChanges changes(long seed) {
        return new RandomPolicyChanges(
                new SplittableRandom(seed),
                List.of(CLIENT, P1, P2),
                List.of(R1, C2),
                List.of("0.0.0.0/0", "10.211.0.0/25", "10.211.0.11/28", "192.168.77.0/24"));
    }

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        testNetwork = new TestNetwork(family);
        settings = family.of(SETTINGS);
        testNetwork.serve(testNetwork.node, "dns", 5353);
        testNetwork.serve(testNetwork.node, "proxy", 8000);
        hosts =
                Map.of(
                        CLIENT,
                        testNetwork.pod,
                        P1,
                        testNetwork.p1,
                        P2,
                        testNetwork.p2,
                        C2,
                        testNetwork.remotePod,
                        OUTSIDE,
                        testNetwork.outside);
        testNetwork.node.sh(
                "for port in 99 11 12; do ip link set veth$port type bridge_slave hairpin on;"
                        + " done");
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        testNetwork.close();
    }

    @BeforeEach
    void populate() {
        changes.populate(cluster);
    }

    private void write() throws Exception {
        var plan = new HashMap<>(cluster.plan(family));
        owners.stream()
                .filter(owner -> !plan.containsKey(owner))
                .forEach(owner -> reconciler.replace(owner, List.of()));
        owners.addAll(plan.keySet());
        plan.forEach(reconciler::replace);
        // Neighbor discovery must pass the new rules too.
        for (var host : List.of(testNetwork.node, testNetwork.pod, testNetwork.p1)) {
            host.sh("ip neighbour flush all");
        }
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
    }

    @Test
    void packetsPassOnlyWherePoliciesAllow() throws Exception {
        int dropped = 0;
        var random = changes(7);
        for (int round = 0; round < 12; round++) {
            if (round % 4 == 3) {
                cluster.policies().clear();
            }
            for (int i = 0; i < 3; i++) {
                random.policy(cluster);
            }
            write();
            dropped += probeAll("round " + round);
        }
        assertThat(dropped).isBetween(50, 300);
    }

    /** Returns the number of packets that were correctly dropped. */
    private int probeAll(String round) throws Exception {
        var wrong = new ConcurrentLinkedQueue<String>();
        var dropped = new ConcurrentLinkedQueue<Packet>();
        try (var threads = Executors.newFixedThreadPool(100)) {
            for (var from : hosts.keySet()) {
                for (var to : List.of(P1, P2, R1)) {
                    for (var protocol : List.of("TCP", "UDP")) {
                        var packet = new Packet(from, to, protocol, TestNetwork.TARGET_PORT);
                        threads.submit(() -> {
                            boolean expected = cluster.allows(packet);
                            if (!expected) {
                                dropped.add(packet);
                            }
                            if (passes(packet, expected) != expected) {
                                wrong.add(packet + " must " + (expected ? "pass" : "not pass"));
                            }
                            return null;
                        });
                    }
                }
            }
        }
        assertThat(wrong).as(round + ": " + cluster.policies()).isEmpty();
        return dropped.size();
    }

    private static boolean passes(Packet packet, boolean expectedToPass) throws Exception {
        var client = new EchoClient(hosts.get(packet.from()), null);
        var response =
                (expectedToPass ? client : client.withShortTimeout())
                        .request(packet.protocol().toLowerCase(), packet.to(), packet.port());
        return !response.equals(EchoClient.TIME_OUT);
    }

    /** Adds a policy that selects every Pod in a namespace and allows nothing. */
    private void isolate(String namespace) {
        var policy =
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("closed")
                        .endMetadata()
                        .withNewSpec()
                        .withNewPodSelector()
                        .endPodSelector()
                        .withPolicyTypes("Ingress", "Egress")
                        .endSpec()
                        .build();
        cluster.policies().put(ObjectKey.of(policy), policy);
    }

    @Test
    void policiesApplyAfterDnatAndAPodAlwaysReachesItself() throws Exception {
        var scenario = new ServiceScenario(1, "1 ready endpoint, on this node");
        reconciler.replace("default/s1", scenario.claims(family, settings));
        write();
        var others =
                List.of(
                        new EchoClient(testNetwork.pod, null),
                        new EchoClient(testNetwork.outside, OUTSIDE));
        for (var other : others) {
            assertThat(other.request("tcp", "10.96.1.1", 80)).startsWith("p1");
        }

        List.of("a", "b", "c").forEach(this::isolate);
        write();
        for (var other : others) {
            assertThat(other.withShortTimeout().request("tcp", "10.96.1.1", 80))
                    .isEqualTo(EchoClient.TIME_OUT);
        }
        assertThat(new EchoClient(testNetwork.p1, null).request("tcp", "10.96.1.1", 80))
                .startsWith("p1");
        assertThat(new EchoClient(testNetwork.node, null).request("tcp", "10.96.1.1", 80))
                .startsWith("p1");
        assertThat(
                        new EchoClient(testNetwork.node, null)
                                .request("tcp", P1, TestNetwork.TARGET_PORT))
                .startsWith("p1");
    }

    /** Replaces all policies with one egress policy for every Pod in the client's namespace. */
    private void allowEgress(String rules) throws Exception {
        var client =
                cluster.pods().values().stream()
                        .filter(pod -> pod.getStatus().getPodIP().equals(CLIENT))
                        .findFirst()
                        .orElseThrow();
        var policy =
                Serialization.unmarshal(
                        """
                        metadata: {namespace: %s, name: egress}
                        spec: {podSelector: {}, policyTypes: [Egress], egress: %s}
                        """
                                .formatted(client.getMetadata().getNamespace(), rules),
                        NetworkPolicy.class);
        cluster.namespaces()
                .put("kube-system", Map.of("kubernetes.io/metadata.name", "kube-system"));
        cluster.policies().put(ObjectKey.of(policy), policy);
        write();
    }

    /**
     * The host runs a server on 8080, its DNS server on 5353 and an HTTP proxy on 8000, for port 80
     * of a Service.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [] | ''
                    [{}] | tcp/8080 udp/8080 tcp/5353 udp/5353 proxy
                    [{to: [{namespaceSelector: {}}]}] | tcp/5353 udp/5353 proxy
                    [{to: [{podSelector: {}}]}] | ''
                    [{ports: [{protocol: UDP, port: 53}]}] | udp/5353
                    [{ports: [{port: dns-tcp}]}] | tcp/5353
                    [{ports: [{port: http}, {port: 79, endPort: 81}]}] | proxy
                    [{ports: [{port: 443}, {port: 80, protocol: UDP}, {port: 7000, endPort: 8001}]}] | ''
                    [{to: [{ipBlock: {cidr: 10.96.0.10/32}}]}] | tcp/5353 udp/5353
                    [{to: [{ipBlock: {cidr: 10.211.0.1/32}}], ports: [{port: 8080}]}] | tcp/8080
                    [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}] | tcp/5353 udp/5353
                    [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/name: kaptan-ingress}}}], ports: [{port: 80}]}] | proxy
                    """)
    void anEgressPolicyAppliesToTheHost(String rules, String open) throws Exception {
        serveProxy(Set.of());
        allowEgress(rules);

        var checks = new ArrayList<Callable<String>>();
        for (var port :
                List.of("tcp/8080", "udp/8080", "tcp/5353", "udp/5353", "tcp/8000", "proxy")) {
            var client =
                    open.contains(port)
                            ? new EchoClient(testNetwork.pod, null)
                            : new EchoClient(testNetwork.pod, null).withShortTimeout();
            checks.add(() -> requestToHost(client, port).equals(EchoClient.TIME_OUT) ? "" : port);
        }
        try (var threads = Executors.newCachedThreadPool()) {
            var passed =
                    threads.invokeAll(checks).stream()
                            .map(Future::resultNow)
                            .filter(port -> !port.isEmpty());
            assertThat(passed.collect(Collectors.joining(" "))).isEqualTo(open);
        }
        assertThat(new EchoClient(testNetwork.node, null).request("tcp", CLIENT, 1))
                .as("probes")
                .isEqualTo(EchoClient.REJECTED);
    }

    private static String requestToHost(EchoClient client, String port) throws Exception {
        return port.equals("proxy")
                ? client.request("tcp", "10.96.1.1", 80)
                : client.request(
                        port.substring(0, 3),
                        TestNetwork.BRIDGE,
                        Integer.parseInt(port.substring(4)));
    }

    /** Makes the host's server on port 8000 the proxy of a Service with port 80. */
    private void serveProxy(Set<String> listening) throws Exception {
        var service = family.of(new ServiceScenario(1, "externalTrafficPolicy Local").service());
        var proxy = new HostProxyEndpoint(Map.of(80, 8000));
        var reader = new ServicePortReader(settings, () -> "");
        reader.setHostProxy(ObjectKey.of(service), proxy);
        reader.hostPorts().advertise(family.of(TestNetwork.NODE));
        testNetwork.node.call(() -> reader.allocateHostPorts(_ -> service, listening));
        reconciler.replace("proxy", proxy.claims(settings.bridgeAddress()));
        reconciler.replace(
                "default/s1",
                ServiceRulePlanner.of(
                        reader.of(service, List.of(), _ -> {}), AddressClaims.of(null, null)));
    }

    @Test
    void otherHostsReachAProxyAtTheAdvertisedAddressIfItIsFree() throws Exception {
        var outside = new EchoClient(testNetwork.outside, OUTSIDE);
        serveProxy(Set.of());
        write();
        assertThat(outside.request("tcp", TestNetwork.NODE, 80))
                .startsWith("proxy")
                .contains(OUTSIDE);
        serveProxy(Set.of(family.of(TestNetwork.NODE) + " . tcp . 80"));
        write();
        assertThat(outside.request("tcp", TestNetwork.NODE, 80)).isEqualTo(EchoClient.REJECTED);
    }

    @Test
    void aRuleWithThousandsOfPeersAndPortsIsEnforced() throws Exception {
        var peers =
                IntStream.range(0, 2_000)
                        .mapToObj(i ->
                                "{ipBlock: {cidr: 172.20.%d.%d/32}}"
                                        .formatted(i / 100, i % 100 * 2));
        var ports = IntStream.range(0, 2_000).mapToObj(i -> "{port: %d}".formatted(8_000 + 2 * i));
        allowEgress(
                "[{to: [%s, {ipBlock: {cidr: %s/32}}], ports: [%s]}]"
                        .formatted(
                                peers.collect(Collectors.joining(", ")),
                                P1,
                                ports.collect(Collectors.joining(", "))));

        var client = new EchoClient(testNetwork.pod, null);
        assertThat(client.request("tcp", P1, 8080)).startsWith("p1");
        assertThat(client.withShortTimeout().request("tcp", P1, 8081))
                .isEqualTo(EchoClient.TIME_OUT);
        assertThat(client.withShortTimeout().request("tcp", P2, 8080))
                .isEqualTo(EchoClient.TIME_OUT);
    }

    /** One range that nft rejects would fail the rules of every tenant. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "::/128",
                "::/1",
                "::/80",
                "::ffff:0:0/96",
                "A::/16",
                "1:2:3:4:5:6:7:8/127",
                "add::/16",
                "ffff::/16"
            })
    void anyIpv6BlockIsAcceptedAndAllowsOnlyItself(String cidr) throws Exception {
        allowEgress(
                "[{to: [{ipBlock: {cidr: '%1$s'}}]}, {to: [{ipBlock: {cidr: '%1$s'}}, {ipBlock: {cidr: %2$s/32}}]}]"
                        .formatted(cidr, P1));
        var client = new EchoClient(testNetwork.pod, null);
        assertThat(client.request("tcp", P1, 8080)).startsWith("p1");
        assertThat(client.withShortTimeout().request("tcp", P2, 8080))
                .isEqualTo(EchoClient.TIME_OUT);
    }

    @Test
    void anOpenConnectionOutlivesAPolicy() throws Exception {
        write();
        try (var socket =
                testNetwork.pod.call(() -> {
                    var connection = new Socket();
                    connection.connect(
                            new InetSocketAddress(family.of(P1), TestNetwork.TARGET_PORT), 30_000);
                    return connection;
                })) {
            var responses = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            var first = responses.readLine();
            List.of("a", "b", "c").forEach(this::isolate);
            write();
            socket.getOutputStream().write('?');
            assertThat(responses.readLine()).isEqualTo(first);
        }
    }

    /** The address may belong to another cluster on this host that shares the Pod CIDR. */
    @Test
    void doesNotFilterAnUnknownPod() throws Exception {
        cluster.pods().values().removeIf(pod -> pod.getStatus().getPodIP().equals(P1));
        List.of("a", "b", "c").forEach(this::isolate);
        write();
        assertThat(
                        new EchoClient(testNetwork.outside, null)
                                .request("tcp", P1, TestNetwork.TARGET_PORT))
                .startsWith("p1");
        assertThat(
                        new EchoClient(testNetwork.outside, null)
                                .withShortTimeout()
                                .request("tcp", P2, TestNetwork.TARGET_PORT))
                .isEqualTo(EchoClient.TIME_OUT);
    }
}
