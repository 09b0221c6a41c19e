package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.policy.Packet;
import dev.kaptan.network.policy.RandomPolicyChanges;
import dev.kaptan.network.policy.ReferenceCluster;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

/** Real packets between network namespaces pass where the API's documentation lets them. */
@RequiresNetworkNamespaces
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

    private static TestNetwork lab;
    private static Map<String, NamespaceHost> hosts;

    private final RuleSyncer keeper =
            new RuleSyncer(new NftScriptWriter(SETTINGS), new LocalHostAccess(), new NetlinkConntrack());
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

    @BeforeAll
    static void setUp() throws Exception {
        lab = new TestNetwork();
        lab.serve(lab.node, "dns", 5353);
        lab.serve(lab.node, "proxy", 8000);
        hosts =
                Map.of(
                        CLIENT,
                        lab.pod,
                        P1,
                        lab.p1,
                        P2,
                        lab.p2,
                        C2,
                        lab.remotePod,
                        OUTSIDE,
                        lab.outside);
        lab.node.sh(
                "for port in 99 11 12; do ip link set veth$port type bridge_slave hairpin on;"
                        + " done");
    }

    @AfterAll
    static void tearDown() throws Exception {
        lab.close();
    }

    @BeforeEach
    void populate() {
        changes.populate(cluster);
    }

    private void write() throws Exception {
        var plan = new HashMap<>(cluster.plan());
        owners.stream()
                .filter(owner -> !plan.containsKey(owner))
                .forEach(owner -> keeper.replace(owner, List.of()));
        owners.addAll(plan.keySet());
        plan.forEach(keeper::replace);
        lab.node.call(() -> {
            keeper.write();
            return null;
        });
    }

    @Test
    void packetsPassWherePoliciesLetThem() throws Exception {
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
            dropped += ask("round " + round);
        }
        assertThat(dropped).isBetween(50, 300);
    }

    /** Returns how many packets were dropped, as they had to be. */
    private int ask(String round) throws Exception {
        var wrong = new ConcurrentLinkedQueue<String>();
        var dropped = new ConcurrentLinkedQueue<Packet>();
        try (var threads = Executors.newFixedThreadPool(100)) {
            for (var from : hosts.keySet()) {
                for (var to : List.of(P1, P2, R1)) {
                    for (var protocol : List.of("TCP", "UDP")) {
                        var packet = new Packet(from, to, protocol, TestNetwork.TARGET_PORT);
                        threads.submit(() -> {
                            boolean expected = cluster.lets(packet);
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

    private static boolean passes(Packet packet, boolean hopeful) throws Exception {
        var client = new EchoClient(hosts.get(packet.from()), null);
        var answer =
                (hopeful ? client : client.hopeless())
                        .ask(packet.protocol().toLowerCase(), packet.to(), packet.port());
        return !answer.equals(EchoClient.TIME_OUT);
    }

    /** Selects every Pod of a namespace, and lets nothing through. */
    private void close(String namespace) {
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
    void aServiceIsJudgedByThePodBehindItWhichAlwaysReachesItself() throws Exception {
        var scenario = new ServiceScenario(1, "1 ready endpoint, on this node");
        keeper.replace(
                "default/s1",
                ServiceRules.of(
                        new ServicePortReader(SETTINGS, () -> "")
                                .of(scenario.service(), List.of(scenario.slice()), _ -> {})));
        write();
        var others = List.of(new EchoClient(lab.pod, null), new EchoClient(lab.outside, OUTSIDE));
        for (var other : others) {
            assertThat(other.ask("tcp", "10.96.1.1", 80)).startsWith("p1");
        }

        List.of("a", "b", "c").forEach(this::close);
        write();
        for (var other : others) {
            assertThat(other.hopeless().ask("tcp", "10.96.1.1", 80)).isEqualTo(EchoClient.TIME_OUT);
        }
        assertThat(new EchoClient(lab.p1, null).ask("tcp", "10.96.1.1", 80)).startsWith("p1");
        assertThat(new EchoClient(lab.node, null).ask("tcp", "10.96.1.1", 80)).startsWith("p1");
        assertThat(new EchoClient(lab.node, null).ask("tcp", P1, TestNetwork.TARGET_PORT)).startsWith("p1");
    }

    /** Replaces all policies by one for the egress of every Pod in the client's namespace. */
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

    /** The host has a server at 8080, its DNS server at 5353 and an HTTP proxy at 8000. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [] | ''
                    [{}] | tcp/8080 udp/8080 tcp/5353 udp/5353 tcp/8000
                    [{to: [{namespaceSelector: {}}]}] | tcp/5353 udp/5353 tcp/8000
                    [{to: [{podSelector: {}}]}] | tcp/8000
                    [{ports: [{protocol: UDP, port: 53}]}] | udp/5353 tcp/8000
                    [{ports: [{port: dns-tcp}]}] | tcp/5353 tcp/8000
                    [{to: [{ipBlock: {cidr: 10.96.0.10/32}}]}] | tcp/5353 udp/5353 tcp/8000
                    [{to: [{ipBlock: {cidr: 10.211.0.1/32}}], ports: [{port: 8080}]}] | tcp/8080 tcp/8000
                    [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}] | tcp/5353 udp/5353 tcp/8000
                    """)
    void anEgressPolicyAppliesToTheHost(String rules, String open) throws Exception {
        keeper.replace("proxy", new HostProxyEndpoint(Map.of(80, 8000), List.of()).claims(TestNetwork.BRIDGE));
        allowEgress(rules);

        var checks = new ArrayList<Callable<String>>();
        for (var port : List.of("tcp/8080", "udp/8080", "tcp/5353", "udp/5353", "tcp/8000")) {
            var client =
                    open.contains(port)
                            ? new EchoClient(lab.pod, null)
                            : new EchoClient(lab.pod, null).hopeless();
            checks.add(() ->
                    client.ask(
                                            port.substring(0, 3),
                                            TestNetwork.BRIDGE,
                                            Integer.parseInt(port.substring(4)))
                                    .equals(EchoClient.TIME_OUT)
                            ? ""
                            : port);
        }
        try (var threads = Executors.newCachedThreadPool()) {
            var passed =
                    threads.invokeAll(checks).stream()
                            .map(Future::resultNow)
                            .filter(port -> !port.isEmpty());
            assertThat(passed.collect(Collectors.joining(" "))).isEqualTo(open);
        }
        assertThat(new EchoClient(lab.node, null).ask("tcp", CLIENT, 1))
                .as("probes")
                .isEqualTo(EchoClient.REFUSED);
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

        var client = new EchoClient(lab.pod, null);
        assertThat(client.ask("tcp", P1, 8080)).startsWith("p1");
        assertThat(client.hopeless().ask("tcp", P1, 8081)).isEqualTo(EchoClient.TIME_OUT);
        assertThat(client.hopeless().ask("tcp", P2, 8080)).isEqualTo(EchoClient.TIME_OUT);
    }

    @Test
    void anOpenConnectionOutlivesAPolicy() throws Exception {
        write();
        try (var socket =
                lab.pod.call(() -> {
                    var connection = new Socket();
                    connection.connect(new InetSocketAddress(P1, TestNetwork.TARGET_PORT), 30_000);
                    return connection;
                })) {
            var answers = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            var first = answers.readLine();
            List.of("a", "b", "c").forEach(this::close);
            write();
            socket.getOutputStream().write('?');
            assertThat(answers.readLine()).isEqualTo(first);
        }
    }

    /** Another cluster on the machine may have it: their Pods share a range. */
    @Test
    void aPodThatIsNotKnownIsLeftAlone() throws Exception {
        cluster.pods().values().removeIf(pod -> pod.getStatus().getPodIP().equals(P1));
        List.of("a", "b", "c").forEach(this::close);
        write();
        assertThat(new EchoClient(lab.outside, null).ask("tcp", P1, TestNetwork.TARGET_PORT)).startsWith("p1");
        assertThat(new EchoClient(lab.outside, null).hopeless().ask("tcp", P2, TestNetwork.TARGET_PORT))
                .isEqualTo(EchoClient.TIME_OUT);
    }
}
