package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tests with real packets that a flush of all rules does not lift NetworkPolicies. */
@RequiresNetworkNamespaces
@Timeout(300)
@ParameterizedClass
@EnumSource(TestFamily.class)
class ReloadGuardTrafficTest {

    private static final String PODS = "10.211.0.0/16";
    private static final PrivilegedHostAccess HOST = new DirectPrivilegedHostAccess();

    private static TestNetwork network;

    @Parameter TestFamily family;

    @BeforeParameterizedClassInvocation
    static void setUp(TestFamily family) throws Exception {
        network = new TestNetwork(family);
    }

    @AfterParameterizedClassInvocation
    static void tearDown() throws Exception {
        network.close();
    }

    @BeforeEach
    void startWithAPolicy() throws Exception {
        startAgent("kaptan", true);
    }

    @AfterEach
    void removalLeavesNothing() throws Exception {
        var rules =
                network.node.call(() -> {
                    for (var table : List.of("kaptan", "other")) {
                        ServiceProxy.remove(HOST, table, family.of(PODS), List.of());
                    }
                    return HOST.output(List.of("nft", "list", "tables"));
                });
        assertThat(rules).isEmpty();
    }

    /** Makes the first sync of an agent, of which nothing then remains in this process. */
    private void startAgent(String table, boolean hasPolicies) throws Exception {
        var settings =
                family.of(
                        new ProxySettings(
                                table, PODS, "10.96.0.0/16", null, Set.of("node"), null, true));
        var guard = new ReloadGuard(HOST, settings, () -> hasPolicies, InstantSource.system());
        var rules = new NftTableSyncer(new NftScriptWriter(settings), HOST, new NetlinkConntrack());
        network.node.call(() -> {
            guard.drainChanges().forEach(rules::replace);
            rules.write();
            guard.afterWrite(Set.of("pods"));
            return null;
        });
        assertThat(guard.problem()).isNull();
    }

    private void assertPodsConnect(boolean expected) throws Exception {
        for (var route :
                List.of(
                        Map.entry(network.pod, "10.211.0.11"),
                        Map.entry(network.pod, "10.211.1.11"),
                        Map.entry(network.pod, TestNetwork.NODE),
                        Map.entry(network.outside, "10.211.0.11"))) {
            var client =
                    expected
                            ? new EchoClient(route.getKey(), null)
                            : new EchoClient(route.getKey(), null, 100);
            var response = client.request("tcp", route.getValue(), TestNetwork.TARGET_PORT);
            assertThat(!response.equals(EchoClient.TIME_OUT))
                    .as("%s to %s", route.getKey().name(), route.getValue())
                    .isEqualTo(expected);
        }
    }

    @Test
    void podsAreCutOffFromAFlushUntilTheRulesAreBack() throws Exception {
        assertPodsConnect(true);

        network.node.sh("nft flush ruleset");
        assertPodsConnect(false);
        assertThat(
                        new EchoClient(network.node, null)
                                .request("tcp", "10.211.0.11", TestNetwork.TARGET_PORT))
                .as("a probe")
                .startsWith("p1");
        assertThat(
                        new EchoClient(network.outside, null)
                                .request("tcp", TestNetwork.NODE, TestNetwork.TARGET_PORT))
                .as("the host's own traffic")
                .startsWith("n1");

        startAgent("other", true);
        assertPodsConnect(false);

        startAgent("kaptan", true);
        assertPodsConnect(true);
    }

    @Test
    void theGuardEndsWithTheLastPolicy() throws Exception {
        startAgent("kaptan", false);
        assertPodsConnect(true);

        network.node.sh("nft flush ruleset");
        assertPodsConnect(true);
    }
}
