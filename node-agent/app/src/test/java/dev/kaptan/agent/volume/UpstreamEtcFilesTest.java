package dev.kaptan.agent.volume;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;
import static org.assertj.core.api.Assertions.assertThat;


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

    /** The API refuses such Pods, so that no node ever sees one. */
    private static final Set<String> INVALID_NAMES =
            Set.of("host name with a dot", "subdomain in upper case");

    static Stream<UpstreamCase> hosts() {
        return UpstreamTable.rows("kubelet-hosts.json", TWO_ADDRESSES);
    }

    @ParameterizedTest
    @MethodSource
    void hosts(UpstreamCase row) {
        var pod = row.pod();
        var actual =
                PodAccessors.hostNetwork(pod)
                        ? HostsFile.ofHost((String) row.input().get("hostsFile"), pod)
                        : HostsFile.ofPod(
                                pod, SandboxSpecFactory.hostname(pod), "10.0.0.5", "cluster.local");
        assertThat(actual).isEqualTo(row.answer());
    }

    static Stream<UpstreamCase> hostNames() {
        return UpstreamTable.rows("kubelet-hostname.json", INVALID_NAMES);
    }

    @ParameterizedTest
    @MethodSource
    void hostNames(UpstreamCase row) {
        assertThat(row.answers()).containsEntry("hostname", SandboxSpecFactory.hostname(row.pod()));
    }

    static Stream<UpstreamCase> resolvers() {
        return UpstreamTable.rows("kubelet-dns.json", Set.of());
    }

    @ParameterizedTest
    @MethodSource
    @SuppressWarnings("unchecked") // lists of texts
    void resolvers(UpstreamCase row) {
        var servers = (List<String>) row.input().getOrDefault("clusterDNS", List.of("10.96.0.10"));
        var node = (String) row.input().getOrDefault("resolv", NODE_RESOLV);
        var wanted = ResolvConf.of(row.pod(), node, new ClusterDns(servers, "cluster.local"));
        var fitting = wanted.limited();
        assertThat(fitting.nameservers()).isEqualTo(row.answers().get("servers"));
        assertThat(fitting.searches()).isEqualTo(row.answers().get("searches"));
        assertThat(fitting.options())
                .containsExactlyInAnyOrderElementsOf((List<String>) row.answers().get("options"));
        if (row.answers().get("event") instanceof String event
                && !event.contains("MissingClusterDNS")) { // while no node has a cluster DNS
            assertThat(fitting.omissions(wanted)).containsExactly(event.split(" ", 3)[2]);
        } else {
            assertThat(fitting.omissions(wanted)).isEmpty();
        }
    }
}
