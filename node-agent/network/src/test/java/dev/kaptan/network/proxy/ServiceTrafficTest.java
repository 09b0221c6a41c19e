package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** Real packets between network namespaces get the same results as recorded from kube-proxy. */
@RequiresNetworkNamespaces
@ParameterizedClass(name = "{0}, rewrites packets: {1}")
@CsvSource({"IPV4, true", "IPV4, false", "IPV6, true"})
class ServiceTrafficTest {

    private static final Set<String> SECTIONS =
            Set.of(
                    "endpoints",
                    "Pod reaches itself",
                    "no endpoints",
                    "terminating",
                    "internal policy",
                    "external policy",
                    "both policies",
                    "source ranges",
                    "host-network endpoint",
                    "endpoint does not listen",
                    "endpoint address without Pod",
                    "port not in the Service");

    private static final int TRIES = 40;

    private static TestNetwork testNetwork;
    private static final Map<String, ServiceScenario> SCENARIOS = new HashMap<>();

    @Parameter(0)
    TestFamily family;

    @Parameter(1)
    boolean rewritesPackets;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family, boolean rewritesPackets) throws Exception {
        testNetwork = new TestNetwork(family);
        var settings =
                family.of(
                        new ProxySettings(
                                "kaptan",
                                "10.211.0.0/16",
                                "10.96.0.0/16",
                                null,
                                Set.of("node"),
                                null,
                                true,
                                rewritesPackets,
                                false,
                                null));

        var book = new DesiredNftRules();
        for (var row : RecordedTrafficRow.all()) {
            if (SECTIONS.contains(row.section())) {
                SCENARIOS.computeIfAbsent(
                        row.setUp(), setUp -> new ServiceScenario(SCENARIOS.size() + 1, setUp));
            }
        }
        for (var scenario : SCENARIOS.values()) {
            book.replace(
                    scenario.service().getMetadata().getName(), scenario.claims(family, settings));
        }
        var script = new NftScriptWriter(settings).replaceAll(book.fullTransaction(), List.of());
        testNetwork.node.sh(
                "for port in 99 11 12; do ip link set veth$port type bridge_slave hairpin on;"
                        + " done\n"
                        // No host has this address, so a static entry avoids futile ARP lookups.
                        + "ip neighbour replace 10.211.0.77 lladdr 02:00:00:00:00:77 dev pods");
        testNetwork.node.call(() -> {
            new DirectPrivilegedHostAccess().runNft(script);
            return null;
        });
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        testNetwork.close();
    }

    @Test
    void packetsGoWhereKubeProxySendsThem() throws Exception {
        var differing = new ConcurrentLinkedQueue<String>();
        var rows =
                RecordedTrafficRow.all().stream()
                        .filter(row -> SECTIONS.contains(row.section()))
                        .filter(row -> rewritesPackets || !row.to().endsWith("127.0.0.1"))
                        .toList();
        assertThat(rows).hasSizeGreaterThan(rewritesPackets ? 900 : 800);
        var mixed = new ArrayList<>(rows); // the kernel rate-limits rejections
        Collections.shuffle(mixed, new Random(1));
        try (var threads = Executors.newFixedThreadPool(100)) {
            for (var row : mixed) {
                threads.submit(() -> {
                    try {
                        check(row, differing);
                    } catch (Exception e) {
                        differing.add(row + ": " + e);
                    }
                });
            }
        }
        assertThat(new TreeSet<>(differing)).isEmpty();
    }

    private static void check(RecordedTrafficRow row, ConcurrentLinkedQueue<String> differing)
            throws Exception {
        var scenario = SCENARIOS.get(row.setUp());
        var expected = row.expected(own(row.from()));
        var client = client(row.from());
        if (expected.contains(EchoClient.TIME_OUT)) {
            client = client.withShortTimeout();
        }
        var seen = new LinkedHashSet<String>();
        for (int i = 0; i < TRIES && (i < 3 || !seen.containsAll(expected)); i++) {
            seen.add(
                    client.request(
                            row.protocol(), address(scenario, row.to()), port(scenario, row.to())));
            if (!expected.containsAll(seen)) {
                break;
            }
        }
        if (!expected.containsAll(seen)) {
            differing.add(
                    "%s, %s, from %s to %s by %s: %s instead of %s"
                            .formatted(
                                    row.section(),
                                    row.setUp(),
                                    row.from(),
                                    row.to(),
                                    row.protocol(),
                                    seen,
                                    expected));
        }
    }

    private static EchoClient client(String from) {
        return switch (from) {
            case "a Pod on the node" -> new EchoClient(testNetwork.pod, null);
            case "the endpoint Pod p1 itself" -> new EchoClient(testNetwork.p1, null);
            case "the node itself" -> new EchoClient(testNetwork.node, null);
            case "outside", "outside (.100)" ->
                    new EchoClient(testNetwork.outside, "192.168.77.100");
            case "outside (.101)" -> new EchoClient(testNetwork.outside, "192.168.77.101");
            default -> new EchoClient(testNetwork.remotePod, null);
        };
    }

    private static String own(String from) {
        return switch (from) {
            case "a Pod on the node" -> "10.211.0.99";
            case "the endpoint Pod p1 itself" -> "10.211.0.11";
            case "outside (.101)" -> "192.168.77.101";
            case "the node itself" -> TestNetwork.NODE;
            case "outside", "outside (.100)" -> "192.168.77.100";
            default -> "10.211.1.99";
        };
    }

    private static String address(ServiceScenario scenario, String to) {
        if (to.startsWith("ClusterIP")) {
            return scenario.clusterAddress();
        }
        if (to.startsWith("load-balancer IP")) {
            return scenario.balancerAddress();
        }
        if (to.startsWith("external IP")) {
            return scenario.externalAddress();
        }
        return switch (to) {
            case "NodePort on 127.0.0.1" -> "127.0.0.1";
            case "NodePort on the bridge address" -> TestNetwork.BRIDGE;
            default -> TestNetwork.NODE;
        };
    }

    private static int port(ServiceScenario scenario, String to) {
        if (to.contains("without Service")) {
            return 32767;
        }
        return to.contains("NodePort") ? scenario.nodePort() : to.endsWith("port 81") ? 81 : 80;
    }
}
