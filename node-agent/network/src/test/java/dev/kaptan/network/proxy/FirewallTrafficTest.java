package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Tests with real packets that a firewall passes the cluster's traffic, and only that. */
@RequiresNetworkNamespaces
@Timeout(300)
@ParameterizedClass
@EnumSource(TestFamily.class)
class FirewallTrafficTest {

    private static final String PODS = "10.211.0.0/16";
    private static final int PRIVATE_PORT = 5432;
    private static final PrivilegedHostAccess HOST = new DirectPrivilegedHostAccess();

    /** Each passes neighbor discovery, as every firewall must. */
    enum Firewall {
        IPTABLES(
                """
                for program in iptables ip6tables; do for chain in INPUT FORWARD OUTPUT; do
                    $program -P $chain DROP; $program -A $chain -p 58 -j ACCEPT
                done; done
                """),
        DROP_POLICY(
                """
                nft add table inet filter
                for hook in input forward output; do
                    nft "add chain inet filter $hook { type filter hook $hook priority 0; policy drop; meta l4proto 58 accept; }"
                done
                """),
        /** As firewalld does, it ends its chains with a rule, and decides in others. */
        FINAL_RULE(
                """
                nft 'add table inet zones; add chain inet zones public { meta l4proto 58 accept; drop; }'
                for hook in input forward; do
                    nft "add chain inet zones $hook { type filter hook $hook priority 10; jump public; counter reject; }"
                done
                """);

        final String script;

        Firewall(String script) {
            this.script = script;
        }
    }

    private static TestNetwork network;

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        network = new TestNetwork(family);
        network.serve(network.node, "private", PRIVATE_PORT);
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        network.close();
    }

    private HostFirewall firewall() {
        return new HostFirewall(HOST, "kaptan", family.of(PODS));
    }

    private String openFirewall() throws Exception {
        return network.node.call(() -> firewall().open(List.of("tcp . 6443", "udp . 8472")));
    }

    private static String ruleset() throws Exception {
        return network.node.call(
                () -> HOST.output(List.of("nft", "--stateless", "list", "ruleset")));
    }

    private static String request(EchoClient client, String target) throws Exception {
        return client.request("tcp", target, TestNetwork.TARGET_PORT);
    }

    @ParameterizedTest
    @EnumSource
    void passesTheTrafficOfPodsAndNoOther(Firewall rules) throws Exception {
        network.node.sh("nft flush ruleset\n" + rules.script);
        var settings =
                family.of(
                        new ProxySettings(
                                "kaptan", PODS, "10.96.0.0/16", null, Set.of("node"), null, true));
        var table = new NftTableSyncer(new NftScriptWriter(settings), HOST, new NetlinkConntrack());
        table.replace(
                "port",
                List.of(
                        NftElementClaim.shared(
                                NftElement.of(
                                        HostFirewallPorts.PORTS,
                                        "tcp . " + TestNetwork.TARGET_PORT))));
        table.replace(
                "endpoint",
                List.of(
                        NftElementClaim.shared(
                                NftElement.of(
                                        HostFirewallPorts.ENDPOINTS,
                                        family.of(TestNetwork.NODE)
                                                + " . tcp . "
                                                + PRIVATE_PORT))));
        network.node.call(() -> {
            table.write();
            return null;
        });
        var pod = new EchoClient(network.pod, null);
        assertThat(request(new EchoClient(network.pod, null, 100), TestNetwork.BRIDGE))
                .isEqualTo(EchoClient.TIME_OUT);

        assertThat(openFirewall()).isNull();
        var opened = ruleset();
        openFirewall();

        assertThat(ruleset()).isEqualTo(opened);
        assertThat(request(pod, TestNetwork.BRIDGE)).startsWith("n1");
        assertThat(pod.request("tcp", TestNetwork.NODE, PRIVATE_PORT)).startsWith("private");
        assertThat(
                        new EchoClient(network.pod, null, 100)
                                .request("tcp", TestNetwork.BRIDGE, PRIVATE_PORT))
                .as("a server that is not the cluster's")
                .isEqualTo(EchoClient.TIME_OUT);
        assertThat(request(pod, "10.211.1.11")).startsWith("r1");
        assertThat(request(new EchoClient(network.node, null), "10.211.0.11")).startsWith("p1");
        var neighbor = new EchoClient(network.outside, null, 100);
        assertThat(request(neighbor, TestNetwork.NODE)).isEqualTo(EchoClient.TIME_OUT);
        assertThat(request(neighbor, "10.211.0.11")).isEqualTo(EchoClient.TIME_OUT);

        network.node.call(() -> {
            firewall().remove();
            return null;
        });
        assertThat(ruleset().replaceAll("(?s)table \\S+ kaptan \\{.*?\n}", ""))
                .doesNotContain("400");
    }

    @Test
    void leavesAChainAloneThatAcceptsByDefault() throws Exception {
        network.node.sh(
                """
                nft flush ruleset
                nft 'add table inet other; add chain inet other in { type filter hook input priority 0; tcp dport 22 drop; }'
                """);

        openFirewall();

        assertThat(network.node.call(() -> HOST.runNft("list table inet other")))
                .doesNotContain("mark");
    }

    /** firewalld owns its table since release 2.2. */
    @Test
    void saysWhatToDoAboutATableThatAProcessOwns() throws Exception {
        network.node.sh("nft flush ruleset");
        var owner =
                new ProcessBuilder(
                                "nsenter", "--net=/run/netns/" + network.node.name(), "nft", "-i")
                        .start();
        try (var commands = owner.outputWriter()) {
            commands.write(
                    "add table inet wall { flags owner; }; add chain inet wall in { type filter"
                            + " hook input priority 0; policy drop; }\n");
            commands.flush();
            Polling.await(Duration.ofMinutes(1)).until(() -> ruleset().contains("policy drop"));

            assertThat(openFirewall())
                    .contains(
                            "inet wall",
                            "--zone=kaptan --add-source=" + family.of(PODS) + ";",
                            "--zone=kaptan --add-port=6443/tcp --add-port=8472/udp;")
                    .doesNotContain("trusted");

            commands.write(
                    "add rule inet wall in %s saddr %s accept\n"
                            .formatted(family.ipFamily().select("ip", "ip6"), family.of(PODS)));
            commands.flush();
            Polling.await(Duration.ofMinutes(1)).until(() -> openFirewall() == null);
        } finally {
            owner.destroyForcibly().waitFor();
        }
    }
}
