package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Session affinity, with real packets of thirty clients. */
@RequiresNetworkNamespaces
class SessionAffinityTrafficTest {

    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan", "10.211.0.0/16", "10.96.0.0/16", null, Set.of("node"), null, true);

    private static final String STICKY = "sessionAffinity ClientIP, ";
    private static final String ONE = "1 ready endpoint, on this node";
    private static final String TWO = "2 ready endpoints";
    private static final String THREE = "2 ready endpoints; on the other node";

    private static final List<String> CLIENTS =
            IntStream.rangeClosed(110, 139).mapToObj(last -> "192.168.77." + last).toList();

    private static TestNetwork lab;
    private RuleSyncer keeper;

    @BeforeAll
    static void setUp() throws Exception {
        lab = new TestNetwork();
        for (var client : CLIENTS) {
            lab.outside.sh("ip address add " + client + "/24 dev lan");
        }
    }

    @AfterAll
    static void tearDown() throws Exception {
        lab.close();
    }

    @BeforeEach
    void start() throws Exception {
        lab.node.sh("nft flush ruleset");
        startAgain();
    }

    private void startAgain() {
        keeper = new RuleSyncer(new NftScriptWriter(SETTINGS), new LocalHostAccess(), new NetlinkConntrack());
    }

    private void serve(String setUp) throws Exception {
        var scenario = new ServiceScenario(1, setUp);
        keeper.replace(
                "default/s1",
                ServiceRules.of(
                        new ServicePortReader(SETTINGS, () -> "")
                                .of(scenario.service(), List.of(scenario.slice()), _ -> {})));
        lab.node.call(() -> {
            keeper.write();
            return null;
        });
    }

    private static String server(String client, String protocol, String target, int port) {
        try {
            return new EchoClient(lab.outside, client).ask(protocol, target, port).split(" ")[0];
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> servers(String target, int port) {
        return CLIENTS.stream().map(client -> server(client, "tcp", target, port)).toList();
    }

    private static List<String> servers() {
        return servers("10.96.1.1", 80);
    }

    private static String remembered() throws Exception {
        return lab.node.call(() -> new LocalHostAccess().changeRules(new NftScriptWriter(SETTINGS).clients()));
    }

    private static void awaitForgetting() throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (remembered().contains("expires")) {
            assertThat(System.nanoTime()).as("clients are still remembered").isLessThan(end);
            Thread.sleep(200);
        }
    }

    @Test
    void aClientMeetsTheSameEndpointByEveryAddressWhileOthersComeAndGo() throws Exception {
        serve(STICKY + TWO);
        var first = servers(TestNetwork.NODE, 30001);
        assertThat(first).contains("p1", "p2");
        for (var target : List.of("10.96.1.1", "172.30.1.1", "172.30.2.1")) {
            assertThat(servers(target, 80)).isEqualTo(first);
        }
        for (var change : List.of(THREE, TWO, THREE)) {
            serve(STICKY + change);
            assertThat(servers()).as(change).isEqualTo(first);
        }
    }

    /**
     * By UDP, too, where the kernel's memory of flows must not lead to an endpoint that is gone.
     */
    @Test
    void theClientsOfAnEndpointThatGoesStayWithTheNextOne() throws Exception {
        for (var protocol : List.of("tcp", "udp")) {
            serve(STICKY + TWO);
            var servers = new HashSet<String>();
            CLIENTS.forEach(each -> servers.add(server(each, protocol, "10.96.1.1", 80)));
            assertThat(servers).containsExactlyInAnyOrder("p1", "p2");
            for (var change : List.of(ONE, TWO)) {
                serve(STICKY + change);
                assertThat(CLIENTS)
                        .as(change + " by " + protocol)
                        .allMatch(each -> server(each, protocol, "10.96.1.1", 80).equals("p1"));
            }
        }
    }

    /** Outsiders get those of this host alone, and keep them, too. */
    @Test
    void aLocalPolicyHoldsForClientsThatCameBefore() throws Exception {
        serve(STICKY + THREE);
        assertThat(servers(TestNetwork.NODE, 30001)).contains("p1", "p2", "r1");
        serve(STICKY + "externalTrafficPolicy Local, " + THREE);
        var local = servers(TestNetwork.NODE, 30001);
        assertThat(local).contains("p1", "p2").doesNotContain("r1");
        assertThat(servers(TestNetwork.NODE, 30001)).isEqualTo(local);
    }

    @Test
    void aClientMayMeetAnotherEndpointAfterItsTime() throws Exception {
        serve(STICKY + "timeoutSeconds 1, " + TWO);
        var first = servers();
        awaitForgetting();
        assertThat(servers()).isNotEqualTo(first);
    }

    /** Whatever the kernel still had in mind for a client, a connection begins its time anew. */
    @Test
    void eachConnectionRenewsTheTimeByTheServicesNewTimeOut() throws Exception {
        serve(STICKY + "timeoutSeconds 40000, " + TWO);
        var first = servers();
        assertThat(remembered()).contains("expires 11h").doesNotContain("expires 22h");

        serve(STICKY + "timeoutSeconds 80000, " + TWO);
        assertThat(servers()).isEqualTo(first);
        assertThat(remembered()).contains("expires 22h").doesNotContain("expires 11h");

        serve(STICKY + "timeoutSeconds 1, " + TWO);
        assertThat(servers()).isEqualTo(first);
        awaitForgetting();
    }

    @Test
    void affinityIsSwitchedOffAndOn() throws Exception {
        for (int round = 0; round < 2; round++) {
            serve(STICKY + TWO);
            var first = servers();
            assertThat(servers()).isEqualTo(first);
            serve(TWO);
            assertThat(servers()).isNotEqualTo(first);
        }
    }

    /** A rolling update of agents must not move everybody. */
    @Test
    void anAgentThatStartsAgainKnowsTheClients() throws Exception {
        serve(STICKY + TWO);
        var first = servers();
        for (int start = 0; start < 2; start++) {
            startAgain();
            serve(STICKY + THREE);
            assertThat(servers()).isEqualTo(first);
        }
    }

    /** Nft prints some endpoints in a form that it does not read. */
    @Test
    void clientsOfEveryEndpointSurvive() throws Exception {
        serve(STICKY + TWO);
        var numbers = List.of("0:0", "ffff:ffff", "0:5", "5:0", "a01:5");
        var clients = IntStream.range(0, numbers.size()).boxed().toList();
        var script = new StringBuilder();
        clients.forEach(i ->
                script.append(
                        "add element ip kaptan clients { 10.1.0.%d . tcp . 0x1 timeout 1h : %s }\n"
                                .formatted(i, numbers.get(i))));
        lab.node.call(() -> new LocalHostAccess().changeRules(script.toString()));
        var before = values();
        assertThat(before).hasSize(numbers.size());
        startAgain();
        serve(STICKY + TWO);
        assertThat(values()).isEqualTo(before);
    }

    private static List<String> values() throws Exception {
        return SessionAffinityReader.read(remembered()).stream()
                .map(client -> client.key().split(" timeout ")[0] + " " + client.value())
                .sorted()
                .toList();
    }

    /** Half a million of them keep nft busy for minutes, in which no rule changes. */
    @Test
    void aNodeRemembersNoMoreClientsThanAnAgentCarriesOver() throws Exception {
        var clients =
                IntStream.rangeClosed(0, 65_536)
                        .mapToObj(i ->
                                new NftElement(
                                        SessionAffinityChain.CLIENTS,
                                        "10.%d.%d.%d . tcp . 0x1 timeout 1h"
                                                .formatted(1 + (i >> 16), i >> 8 & 255, i & 255),
                                        "0:5"))
                        .toList();
        var nothing = new NftTransaction(List.of(), List.of(), List.of(), List.of());
        var script = new NftScriptWriter(SETTINGS).whole(nothing, clients);
        lab.node.call(() ->
                assertThatThrownBy(() -> new LocalHostAccess().changeRules(script))
                        .hasMessageContaining("Too many open files"));
    }
}
