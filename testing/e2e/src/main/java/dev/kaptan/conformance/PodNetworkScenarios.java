package dev.kaptan.conformance;

import java.util.List;
import java.util.stream.Stream;

/** Conformance tests for direct Pod traffic, host ports and the hosts file. */
final class PodNetworkScenarios {

    private static final String CHECKS =
            "[sig-network] Networking Granular Checks: Pods should function for ";
    private static final String HOST = "hostNetwork: true,";
    private static final String MANAGED = "# Kubernetes-managed hosts file.";

    private PodNetworkScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                CHECKS + "intra-pod communication: http",
                                cluster -> reached(cluster, "tcp", "")),
                        ConformanceScenario.of(
                                CHECKS + "intra-pod communication: udp",
                                cluster -> reached(cluster, "udp", "")),
                        ConformanceScenario.of(
                                CHECKS + "node-pod communication: http",
                                cluster -> reached(cluster, "tcp", HOST)),
                        ConformanceScenario.of(
                                CHECKS + "node-pod communication: udp",
                                cluster -> reached(cluster, "udp", HOST)),
                        ConformanceScenario.of(
                                "HostPort validates that", PodNetworkScenarios::hostPorts),
                        ConformanceScenario.of(
                                "KubeletManagedEtcHosts", PodNetworkScenarios::hostsFiles))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    /** Checks that the client Pod can reach a Pod on each node. */
    private static void reached(ClusterFixture cluster, String protocol, String client)
            throws InterruptedException {
        PodTraffic.client(cluster, client);
        int count = 0;
        for (String node : ClusterNodes.schedulable(cluster)) {
            String name = "pod-" + count++;
            String spec =
                    PodTraffic.spec("nodeName: '%s',".formatted(node), "", protocol + "/8080");
            String address = PodTraffic.start(cluster, name, "web", spec);
            PodTraffic.await(cluster, "%s/%s/8080".formatted(protocol, address), name + ":8080");
        }
    }

    /**
     * Checks that three Pods on one node can share a host port if their addresses or protocols
     * differ.
     */
    private static void hostPorts(ClusterFixture cluster) throws InterruptedException {
        String node = ClusterNodes.schedulable(cluster).last();
        String address = ClusterNodes.addresses(cluster, node).getFirst();
        host(cluster, node, "one", "127.0.0.1", "TCP");
        host(cluster, node, "two", address, "TCP");
        host(cluster, node, "three", address, "UDP");
        PodTraffic.client(cluster, HOST + "nodeName: '%s',".formatted(node));
        PodTraffic.await(cluster, "tcp/127.0.0.1/54323", "one:8080");
        PodTraffic.await(cluster, "tcp/" + address + "/54323", "two:8080");
        PodTraffic.await(cluster, "udp/" + address + "/54323", "three:8080");
    }

    private static void host(
            ClusterFixture cluster, String node, String name, String address, String protocol)
            throws InterruptedException {
        String ports =
                "ports: [{containerPort: 8080, hostPort: 54323, hostIP: %s, protocol: %s}],"
                        .formatted(address, protocol);
        String there = "nodeSelector: {kubernetes.io/hostname: '%s'},".formatted(node);
        PodTraffic.start(
                cluster, name, "web", PodTraffic.spec(there, ports, "tcp/8080", "udp/8080"));
    }

    /**
     * Checks that the kubelet manages /etc/hosts, except for host-network Pods and containers that
     * mount their own.
     */
    private static void hostsFiles(ClusterFixture cluster) throws InterruptedException {
        String spec =
                """
                {terminationGracePeriodSeconds: 0, %s volumes: [{name: hosts, hostPath: {path: /etc/hosts, type: File}}],
                 containers: [{name: main, image: 'nginx:1.27', command: [sleep, '100000']},
                   {name: own, image: 'nginx:1.27', command: [sleep, '100000'],
                    volumeMounts: [{name: hosts, mountPath: /etc/hosts}]}]}
                """;
        PodTraffic.start(cluster, "pod", "pod", spec.formatted(""));
        PodTraffic.start(cluster, "host", "pod", spec.formatted(HOST));
        Expect.that(hosts(cluster, "pod", "main").contains(MANAGED), "a managed file", "none");
        for (String other : List.of("pod/own", "host/main", "host/own")) {
            String text = hosts(cluster, other.split("/")[0], other.split("/")[1]);
            Expect.that(!text.contains(MANAGED), "a file of its own in " + other, text);
        }
    }

    private static String hosts(ClusterFixture cluster, String pod, String container) {
        return PodExec.runIn(cluster, pod, container, "cat", "/etc/hosts");
    }
}
