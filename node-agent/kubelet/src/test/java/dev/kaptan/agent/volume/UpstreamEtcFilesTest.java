package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

class UpstreamEtcFilesTest {

    private static final String NODE_RESOLV =
            "nameserver 192.0.2.1\nsearch corp.example\noptions rotate\n";

    /** A Pod has one address on this node. */
    private static final Set<String> TWO_ADDRESSES =
            Set.of("two addresses", "two addresses, subdomain, alias");

    /** The API server rejects such Pods, so no node ever sees one. */
    private static final Set<String> INVALID_NAMES =
            Set.of("host name with a dot", "subdomain in upper case");

    static Stream<UpstreamCase> hosts() {
        return UpstreamTable.rows("kubelet-hosts.json", TWO_ADDRESSES);
    }

    @ParameterizedTest
    @MethodSource
    void hosts(UpstreamCase upstreamCase) {
        var pod = upstreamCase.pod();
        var actual =
                PodAccessors.usesHostNetwork(pod)
                        ? HostsFile.ofHost((String) upstreamCase.input().get("hostsFile"), pod)
                        : HostsFile.ofPod(
                                pod,
                                SandboxSpecFactory.hostname(pod),
                                List.of("10.0.0.5"),
                                "cluster.local");
        assertThat(actual).isEqualTo(upstreamCase.expected());
    }

    static Stream<UpstreamCase> hostNames() {
        return UpstreamTable.rows("kubelet-hostname.json", INVALID_NAMES);
    }

    @ParameterizedTest
    @MethodSource
    void hostNames(UpstreamCase upstreamCase) {
        assertThat(upstreamCase.expectedMap())
                .containsEntry("hostname", SandboxSpecFactory.hostname(upstreamCase.pod()));
    }

    static Stream<UpstreamCase> resolvers() {
        return UpstreamTable.rows("kubelet-dns.json", Set.of());
    }

    @ParameterizedTest
    @MethodSource
    @SuppressWarnings("unchecked") // lists of strings
    void resolvers(UpstreamCase upstreamCase) {
        var servers =
                (List<String>)
                        upstreamCase.input().getOrDefault("clusterDNS", List.of("10.96.0.10"));
        var node = (String) upstreamCase.input().getOrDefault("resolv", NODE_RESOLV);
        var desired =
                ResolvConf.of(
                        upstreamCase.pod(),
                        node,
                        new ClusterDnsSettings(servers, "cluster.local", List.of()));
        var fitting = desired.truncated();
        assertThat(fitting.nameservers()).isEqualTo(upstreamCase.expectedMap().get("servers"));
        assertThat(fitting.searches()).isEqualTo(upstreamCase.expectedMap().get("searches"));
        assertThat(fitting.options())
                .containsExactlyInAnyOrderElementsOf(
                        (List<String>) upstreamCase.expectedMap().get("options"));
        if (upstreamCase.expectedMap().get("event") instanceof String event
                && !event.contains("MissingClusterDNS")) { // while no node has a cluster DNS
            assertThat(fitting.truncationWarnings(desired)).containsExactly(event.split(" ", 3)[2]);
        } else {
            assertThat(fitting.truncationWarnings(desired)).isEmpty();
        }
    }
}
