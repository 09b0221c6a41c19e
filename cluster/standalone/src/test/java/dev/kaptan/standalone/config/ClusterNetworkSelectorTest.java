package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.EngineSelector;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

class ClusterNetworkSelectorTest {

    private static final String DOCKER = "tcp://docker.example:2375";

    @TempDir Path directory;

    /** Returns the Pod CIDR, the Service CIDR and the load balancer range. */
    private String choose(String pods, String services, String... routes) {
        return choose(pods, services, new HostNetworks(prefixes(routes), List.of()));
    }

    private static List<IpPrefix> prefixes(String... ranges) {
        return Stream.of(ranges).map(IpPrefix::parseIpv4).toList();
    }

    private String choose(String pods, String services, HostNetworks host) {
        var config =
                ClusterConfig.DEFAULTS.with(
                        Map.of(
                                ClusterSetting.NODES,
                                "2",
                                ClusterSetting.ENGINE,
                                DOCKER,
                                ClusterSetting.POD_CIDR,
                                pods,
                                ClusterSetting.SERVICE_CIDR,
                                services));
        var selector =
                new ClusterNetworkSelector(
                        new ServiceCidrAllocator(
                                directory.resolve("data"),
                                new CidrClaims(directory.resolve("claims/services"))),
                        config,
                        host);
        var engine = selector.engine();
        return engine.podRange() + " " + String.join(" ", selector.services(engine, null).ranges());
    }

    @Test
    void aClusterKeepsTheRequestedRanges() throws IOException {
        var chosen = "10.8.0.0/20 10.9.1.0/24 10.9.0.0/24";
        assertThat(choose("10.8.0.0/20", "10.9.1.0/24", "10.0.0.0/8")).isEqualTo(chosen);
        Files.createFile(Files.createDirectory(directory.resolve("data/pki")).resolve("ca.crt"));

        assertThat(choose("none", "none")).isEqualTo(chosen);
        assertThat(choose("10.8.0.0/20", "10.9.1.0/24", "10.8.0.0/20", "10.9.1.0/24"))
                .isEqualTo(chosen);
        assertThat(EngineSelector.forRemoval(directory.resolve("data"), DOCKER).podRange())
                .hasToString("10.8.0.0/20");
        assertThatThrownBy(() -> choose("10.7.0.0/16", "none"))
                .hasMessageContaining(
                        "--pod-cidr cannot be changed, and this cluster has 10.8.0.0/20");
        assertThatThrownBy(() -> choose("none", "10.6.0.0/16"))
                .hasMessageContaining("--service-cidr cannot be changed");
    }

    @Test
    void dockersPodsAvoidANetworkOfTheHost() {
        assertThat(choose("none", "none", "10.244.7.0/24"))
                .startsWith("10.245.0.0/16 10.96.0.0/16");
    }

    @Test
    void aClusterOnDockerHoldsItsRangeBeforeItHasABridge() throws IOException {
        neighbor("simulated", "simulated", "none");
        neighbor("shared", DOCKER, "none");
        neighbor("own", DOCKER, "10.8.0.0/20");
        neighbor("damaged", DOCKER, "10.9.0.0/20");
        Files.writeString(directory.resolve("damaged/metadata.yaml"), "[");

        assertThat(ClusterNetworkSelector.dockerRanges(selector("none", "embedded").allocator()))
                .containsExactlyInAnyOrderElementsOf(prefixes("10.244.0.0/16", "10.8.0.0/20"));
        assertThatThrownBy(() -> neighbor("embedded", "embedded", "10.8.1.0/24"))
                .hasMessageContaining("--pod-cidr 10.8.1.0/24 overlaps 10.8.0.0/20");
    }

    private void neighbor(String name, String engine, String pods) throws IOException {
        var selector =
                new ClusterNetworkSelector(
                        new ServiceCidrAllocator(
                                Files.createDirectory(directory.resolve(name)),
                                new CidrClaims(directory.resolve("claims/services"))),
                        ClusterConfig.DEFAULTS.with(
                                Map.of(
                                        ClusterSetting.ENGINE,
                                        engine,
                                        ClusterSetting.POD_CIDR,
                                        pods)),
                        new HostNetworks(List.of(), List.of()));
        selector.services(selector.engine(), null);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "Docker's bridge,           10.244.0.0/16, 10.244.0.1/32,               10.244.0.0/16",
        "a running embedded engine, 10.244.0.0/16, 10.244.0.1/32 10.244.0.0/16, 10.245.0.0/16",
        "stopped embedded engines,  192.0.2.0/24,  10.244.0.0/16 10.245.0.0/16, 10.246.0.0/16",
        "Flannel's bridge,          10.244.0.0/24, 10.244.0.1/32,               10.245.0.0/16",
    })
    void dockersPodsShareOnlyDockersBridge(
            String neighbor, String route, String reserved, String chosen) {
        var host = new HostNetworks(prefixes(route), prefixes(reserved.split(" ", -1)));

        assertThat(choose("none", "none", host)).startsWith(chosen);
    }

    @ParameterizedTest
    @CsvSource({
        "10.8.0.0, none, --pod-cidr must be an IPv4 CIDR",
        "fd00::/16, none, --pod-cidr must be an IPv4 CIDR",
        "10.8.0.0/25, none, prefix length from 12 to 24",
        "10.8.0.0/24, none, too small for --nodes 2",
        "10.8.0.1/16, none, must not have host bits set",
        "127.0.0.0/16, none, not within one of",
        "none, 192.168.0.0/16, needs the addresses 192.168.0.0/15",
        "192.168.0.0/16, none, overlaps 192.168.1.0/24",
        "none, 192.168.0.0/24, load balancer range 192.168.1.0/24 overlaps",
        "10.8.0.0/16, 10.9.0.0/16, overlaps 10.8.0.0/15"
    })
    void anUnusableRangeIsRejected(String pods, String services, String message) {
        assertThatThrownBy(() -> choose(pods, services, "192.168.1.0/24"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aStoreRevealsTheSizeOfItsServiceCidr() throws IOException {
        var stored =
                Map.of(
                        "/registry/servicecidrs/kubernetes",
                        "{\"spec\":{\"cidrs\":[\"10.9.0.0/20\"]}}");

        var network =
                ServiceNetwork.read(key ->
                        stored.getOrDefault(new String(key, StandardCharsets.UTF_8), "")
                                .getBytes(StandardCharsets.UTF_8));

        assertThat(network.services()).hasToString("10.9.0.0/20");
    }

    private ClusterNetworkSelector selector(String family, String engine) {
        return new ClusterNetworkSelector(
                new ServiceCidrAllocator(
                        directory.resolve("data"),
                        new CidrClaims(directory.resolve("claims/services"))),
                ClusterConfig.DEFAULTS.with(
                        Map.of(ClusterSetting.IP_FAMILY, family, ClusterSetting.ENGINE, engine)),
                new HostNetworks(List.of(), List.of()));
    }

    @Test
    void aSimulatedClusterKeepsItsIpFamilies() throws IOException {

        var first = selector("dual", "simulated");
        var ranges = first.services(first.engine(), null);
        assertThat(ranges.clusterIpRanges()).isEqualTo("10.96.0.0/16,fd00:10:96::/112");
        Files.createFile(Files.createDirectory(directory.resolve("data/pki")).resolve("ca.crt"));

        var next = selector("none", "none");
        assertThat(next.services(next.engine(), null)).isEqualTo(ranges);
        assertThatThrownBy(() -> selector("ipv4", "none").family())
                .hasMessageStartingWith("--ip-family cannot be changed, and this cluster has dual");
    }

    @ParameterizedTest
    @CsvSource({"10.96.0.0/16", "10.0.0.0/12", "10.0.16.0/20", "192.168.254.0/24"})
    void aStoreRevealsItsIpFamilies(String range) throws IOException {
        for (var family : ClusterIpFamily.values()) {
            var network = new ServiceNetwork(IpPrefix.parseIpv4(range), family);
            var stored =
                    "{\"spec\":{\"cidrs\":[\"%s\"]}}"
                            .formatted(network.clusterIpRanges().replace(",", "\",\""));
            assertThat(ServiceNetwork.read(_ -> stored.getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(network);
        }
    }

    @Test
    void dockerHasANetworkOfItsOwnForDualStackAndNoneForIpv6() {
        assertThatThrownBy(() -> selector("ipv6", DOCKER).engine())
                .hasMessageContaining("use --engine embedded");
        assertThat(directory.resolve("data")).doesNotExist();
        assertThat(selector("dual", DOCKER).engine().podRange()).hasToString("10.245.0.0/16");
    }
}
