package dev.kaptan.network.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpFamily;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

class PodRoutePlanTest {

    private static final String PODS = "10.244.0.0/16";

    private static VxlanTunnel tunnel(String host, String range) {
        return VxlanTunnel.of("kaptan_01234567", PODS, host, range, 1500);
    }

    @ParameterizedTest
    @CsvSource({
        "AUTO, 192.0.2.1/24, false",
        "AUTO, 192.0.2.1/30, true",
        "AUTO, 192.0.2.1/32, true",
        "ROUTES, 192.0.2.1/24, false",
        "ROUTES, 192.0.2.1/30, false",
        "VXLAN, 192.0.2.1/24, true",
        "VXLAN, 192.0.2.1/30, true"
    })
    void usesATunnelWhenTheModeRequiresIt(PodNetworkMode mode, String network, boolean tunnelled) {
        var far = new RemotePodCidrs(Map.of("10.244.1.0/24", "192.0.2.77"));
        var routePlan =
                PodRoutePlan.plan(
                        far,
                        mode,
                        new LocalSubnet(network, 1500),
                        tunnel("192.0.2.1", "10.244.0.0/24"));
        assertThat(routePlan.tunnelled().contains("192.0.2.77")).isEqualTo(tunnelled);
        assertThat(routePlan.tunnel() != null).isEqualTo(tunnelled);
    }

    /** Otherwise one side would send packets into a tunnel that the other side lacks. */
    @ParameterizedTest
    @EnumSource
    void bothEndsChooseTheSame(PodNetworkMode mode) {
        long seed = System.nanoTime();
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 2_000; i++) {
            int prefix = random.nextInt(8, 33);
            var one = "10.1.%d.%d".formatted(random.nextInt(4), random.nextInt(256));
            var other = "10.1.%d.%d".formatted(random.nextInt(4), random.nextInt(256));
            assertThat(isTunnelled(mode, one, other, prefix))
                    .as("seed %d: %s and %s of /%d", seed, one, other, prefix)
                    .isEqualTo(isTunnelled(mode, other, one, prefix));
        }
    }

    private static boolean isTunnelled(PodNetworkMode mode, String from, String to, int prefix) {
        return !PodRoutePlan.plan(
                        new RemotePodCidrs(Map.of("10.244.1.0/24", to)),
                        mode,
                        new LocalSubnet(from + "/" + prefix, 1500),
                        tunnel(from, "10.244.0.0/24"))
                .tunnelled()
                .isEmpty();
    }

    @Test
    void aHostWithoutAnAddressTriesDirectRoutes() {
        var far = new RemotePodCidrs(Map.of("10.244.1.0/24", "192.0.2.77"));
        assertThat(PodRoutePlan.plan(far, PodNetworkMode.AUTO, null, null).tunnelled()).isEmpty();
    }

    /** Otherwise replies would reach that Pod or be lost. */
    @Test
    void theHostsTunnelAddressBelongsToNoPod() {
        var sources = new HashMap<String, String>();
        for (int i = 0; i < 256; i++) {
            var range = "10.244.%d.0/24".formatted(i);
            var source = tunnel("192.0.2.1", range).source();
            assertThat(source).startsWith("10.244.%d.".formatted(i)).matches(".*\\.(0|255)");
            assertThat(source).isNotIn("10.244.0.0", "10.244.255.255");
            sources.put(source, range);
        }
        assertThat(sources).hasSize(256);
    }

    @Test
    void derivesMacAddressesFromHostAddresses() {
        assertThat(VxlanTunnel.hardwareAddress("192.0.2.1")).isEqualTo("ae:4b:c0:00:02:01");
        assertThat(VxlanTunnel.hardwareAddress("198.51.100.254")).isEqualTo("ae:4b:c6:33:64:fe");
    }

    @Test
    void clustersWithDifferentPodCidrsHaveDifferentVnis() {
        assertThat(tunnel("192.0.2.1", "10.244.0.0/24").vni()).isEqualTo(0x0af400);
        assertThat(VxlanTunnel.of("t", "10.245.0.0/16", "192.0.2.1", "10.245.0.0/24", 1500).vni())
                .isEqualTo(0x0af500);
    }

    @Test
    void deviceNamesFitTheKernelLimit() {
        assertThat(VxlanTunnel.device("kaptan_01234567", IpFamily.IPV4))
                .isEqualTo("kaptan_01234567");
        assertThat(VxlanTunnel.device("a_table_with_a_long_name", IpFamily.IPV4)).hasSize(15);
    }

    @Test
    void findsAllRoutesWithinThePodCidr() {
        var table =
                """
                Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
                lan\t00000000\tFE0200C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
                pods\t0000F40A\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                lan\t0001F40A\t020200C0\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0
                lan\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
                """;
        assertThat(ExistingPodRouteReader.parse(table.lines().toList(), PODS))
                .isEqualTo(Set.of("10.244.1.0/24"));
        assertThat(ExistingPodRouteReader.parse(List.of(), PODS)).isEmpty();
    }

    @Test
    void anUnknownModeErrorListsTheValidModes() {
        assertThat(PodNetworkMode.parse("vxlan")).isEqualTo(PodNetworkMode.VXLAN);
        assertThatThrownBy(() -> PodNetworkMode.parse("VXLAN"))
                .hasMessage("the Pod network must be one of auto, routes, vxlan, not VXLAN");
    }
}
