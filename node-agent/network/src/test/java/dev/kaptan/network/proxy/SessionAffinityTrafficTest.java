package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Tests session affinity with real packets from thirty clients. */
@RequiresNetworkNamespaces
@ParameterizedClass
@EnumSource(TestFamily.class)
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

    private static ProxySettings settings;
    private static TestNetwork testNetwork;
    private NftTableSyncer reconciler;

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        testNetwork = new TestNetwork(family);
        settings = family.of(SETTINGS);
        for (var client : CLIENTS) {
            testNetwork.outside.sh("ip address add " + client + "/24 dev lan");
        }
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        testNetwork.close();
    }

    @BeforeEach
    void start() throws Exception {
        testNetwork.node.sh("nft flush ruleset");
        restart();
    }

    private void restart() {
        reconciler =
                new NftTableSyncer(
                        new NftScriptWriter(settings),
                        new DirectPrivilegedHostAccess(),
                        new NetlinkConntrack());
    }

    private void serve(String setUp) throws Exception {
        var scenario = new ServiceScenario(1, setUp);
        reconciler.replace("default/s1", scenario.claims(family, settings));
        testNetwork.node.call(() -> {
            reconciler.write();
            return null;
        });
    }

    private static String server(String client, String protocol, String target, int port) {
        try {
            return new EchoClient(testNetwork.outside, client)
                    .request(protocol, target, port)
                    .split(" ")[0];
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

    private static String affinityEntries() throws Exception {
        return testNetwork.node.call(() ->
                new DirectPrivilegedHostAccess()
                        .runNft(new NftScriptWriter(settings).listAffinityEntries()));
    }

    private static void awaitExpiry() throws Exception {
        Polling.await("expiry of the affinity").until(() -> !affinityEntries().contains("expires"));
    }

    @Test
    void aClientKeepsItsEndpointOnEveryAddressWhileOthersChange() throws Exception {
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

    /** Also over UDP, where conntrack must not route to a removed endpoint. */
    @Test
    void clientsOfARemovedEndpointStickToTheNextOne() throws Exception {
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

    /** External clients get only local endpoints and keep them. */
    @Test
    void aLocalPolicyAppliesToExistingClients() throws Exception {
        serve(STICKY + THREE);
        assertThat(servers(TestNetwork.NODE, 30001)).contains("p1", "p2", "r1");
        serve(STICKY + "externalTrafficPolicy Local, " + THREE);
        var local = servers(TestNetwork.NODE, 30001);
        assertThat(local).contains("p1", "p2").doesNotContain("r1");
        assertThat(servers(TestNetwork.NODE, 30001)).isEqualTo(local);
    }

    @Test
    void aClientMayGetAnotherEndpointAfterTheTimeout() throws Exception {
        serve(STICKY + "timeoutSeconds 1, " + TWO);
        var first = servers();
        awaitExpiry();
        assertThat(servers()).isNotEqualTo(first);
    }

    /** A connection restarts the timeout, regardless of the entry's remaining time. */
    @Test
    void eachConnectionRenewsTheEntryWithTheCurrentTimeout() throws Exception {
        serve(STICKY + "timeoutSeconds 40000, " + TWO);
        var first = servers();
        assertThat(affinityEntries()).contains("expires 11h").doesNotContain("expires 22h");

        serve(STICKY + "timeoutSeconds 80000, " + TWO);
        assertThat(servers()).isEqualTo(first);
        assertThat(affinityEntries()).contains("expires 22h").doesNotContain("expires 11h");

        serve(STICKY + "timeoutSeconds 1, " + TWO);
        assertThat(servers()).isEqualTo(first);
        awaitExpiry();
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

    /** A rolling update of agents must not reassign all clients. */
    @Test
    void aRestartedAgentKeepsTheAffinityEntries() throws Exception {
        serve(STICKY + TWO);
        var first = servers();
        for (int start = 0; start < 2; start++) {
            restart();
            serve(STICKY + THREE);
            assertThat(servers()).isEqualTo(first);
        }
    }

    /** nft prints some endpoints in a form that it cannot parse. */
    @Test
    void clientsOfEveryEndpointSurvive() throws Exception {
        serve(STICKY + TWO);
        var numbers = List.of("0:0", "ffff:ffff", "0:5", "5:0", "a01:5");
        var clients = IntStream.range(0, numbers.size()).boxed().toList();
        var script = new StringBuilder();
        clients.forEach(i ->
                script.append(
                        "add element ip kaptan clients { %s . tcp . 0x1 timeout 1h : %s }\n"
                                .formatted(clientKey(i), numbers.get(i))));
        testNetwork.node.call(() ->
                new DirectPrivilegedHostAccess()
                        .runNft(NftSyntax.translate(settings.family(), script.toString())));
        var before = values();
        assertThat(before).hasSize(numbers.size());
        restart();
        serve(STICKY + TWO);
        assertThat(values()).isEqualTo(before);
    }

    private static String clientKey(int number) {
        return settings.family()
                .select(IpAddress.ofInt(number).toString(), Integer.toString(number));
    }

    private static List<String> values() throws Exception {
        return SessionAffinityReader.read(affinityEntries()).stream()
                .map(client -> client.key().split(" timeout ")[0] + " " + client.value())
                .sorted()
                .toList();
    }

    /** Half a million entries keep nft busy for minutes, during which no rule can change. */
    @Test
    void capsTheAffinityEntriesAtWhatAnAgentCanRestore() throws Exception {
        var clients =
                IntStream.rangeClosed(0, 65_536)
                        .mapToObj(i ->
                                new NftElement(
                                        SessionAffinityChain.CLIENTS,
                                        clientKey(i) + " . tcp . 0x1 timeout 1h",
                                        "0:5"))
                        .toList();
        var nothing = new NftTransaction(List.of(), List.of(), List.of(), List.of());
        var script = new NftScriptWriter(settings).replaceAll(nothing, clients);
        testNetwork.node.call(() ->
                assertThatThrownBy(() -> new DirectPrivilegedHostAccess().runNft(script))
                        .hasMessageContaining("Too many open files"));
    }
}
