package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class EtcFilesTest {
    private static final ClusterDnsSettings NO_DNS =
            new ClusterDnsSettings(List.of(), "cluster.local", List.of());
    private static final String HOST = "search corp\nnameserver 1.1.1.1\noptions ndots:1 edns0\n";

    @Test
    void hostsFileListsThePodAndItsAliases() {
        var pod =
                new PodBuilder(pod("Always", container("a")))
                        .editSpec()
                        .withSubdomain("sub")
                        .addNewHostAlias()
                        .withIp("1.2.3.4")
                        .withHostnames("one", "two")
                        .endHostAlias()
                        .endSpec()
                        .build();
        assertThat(HostsFile.ofPod(pod, "x", List.of("10.0.0.9"), "cluster.local"))
                .startsWith("# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n")
                .contains("10.0.0.9\tx.sub.ns.svc.cluster.local\tx\n")
                .endsWith("# Entries added by HostAliases.\n1.2.3.4\tone\ttwo\n");
    }

    @Test
    void theHostNetworkResolvesTheNodesNameUnlessTheHostDefinesIt() {
        var pod =
                new PodBuilder(pod("Always", container("a")))
                        .editSpec()
                        .withNodeName("node-1")
                        .endSpec()
                        .build();
        var addresses = List.of("192.0.2.1", "fd00::1");

        assertThat(HostsFile.withNode("192.0.2.9 node-10 # node-1", pod, addresses))
                .endsWith("\n192.0.2.1\tnode-1\nfd00::1\tnode-1\n");
        assertThat(HostsFile.withNode("127.0.1.1 Node-1\n", pod, addresses))
                .isEqualTo("127.0.1.1 Node-1\n");
    }

    @Test
    void resolvConfMergesHostAndPodSettings() {
        var pod =
                new PodBuilder(pod("Always", container("a")))
                        .editSpec()
                        .withNewDnsConfig()
                        .addToNameservers("9.9.9.9")
                        .addNewOption("ndots", "5")
                        .endDnsConfig()
                        .endSpec()
                        .build();
        assertThat(ResolvConf.of(pod, HOST, NO_DNS).text())
                .isEqualTo(
                        "search corp\nnameserver 1.1.1.1\nnameserver 9.9.9.9\n"
                                + "options edns0 ndots:5\n");
        pod.getSpec().setDnsPolicy("None");
        assertThat(ResolvConf.of(pod, HOST, NO_DNS).text())
                .isEqualTo("nameserver 9.9.9.9\noptions ndots:5\n");
    }

    @Test
    void aPodOfItsOwnNetworkIsNotGivenTheNodesLoopbackServer() {
        var cluster = new ClusterDnsSettings(List.of("10.96.0.10"), "cluster.local", List.of());
        var stub = "search corp\nnameserver 127.0.0.53\n";
        var pod = pod("Always", container("a"));
        pod.getSpec().setDnsPolicy("Default");

        assertThat(ResolvConf.of(pod, stub, cluster).text())
                .isEqualTo("search corp\nnameserver 10.96.0.10\n");
        assertThat(ResolvConf.of(pod, HOST, cluster).nameservers()).containsExactly("1.1.1.1");
        pod.getSpec().setHostNetwork(true);
        assertThat(ResolvConf.of(pod, stub, cluster).text()).isEqualTo(stub);
    }
}
