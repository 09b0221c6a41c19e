package dev.kaptan.cli.check;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** The kubelet API endpoint of a ready node. */
record AgentEndpoint(String node, URI address) {

    /**
     * Returns the endpoints of the ready Nodes that publish one; a manually created Node may have
     * none.
     */
    static List<AgentEndpoint> of(List<Node> nodes) {
        var agents = new ArrayList<AgentEndpoint>();
        for (Node node : nodes) {
            NodeStatus status = node.getStatus();
            if (status == null
                    || !Readiness.isNodeReady(node)
                    || status.getDaemonEndpoints() == null
                    || status.getDaemonEndpoints().getKubeletEndpoint() == null
                    || status.getDaemonEndpoints().getKubeletEndpoint().getPort() == 0) {
                continue;
            }
            int port = status.getDaemonEndpoints().getKubeletEndpoint().getPort();
            Stream.concat(
                            Stream.ofNullable(annotatedAddress(node)),
                            status.getAddresses().stream()
                                    .filter(each -> each.getType().equals("InternalIP"))
                                    .map(each -> each.getAddress()))
                    .map(address -> "https://" + host(address) + ":" + port)
                    .findFirst()
                    .ifPresent(url ->
                            agents.add(
                                    new AgentEndpoint(
                                            node.getMetadata().getName(), URI.create(url))));
        }
        // Simulated nodes without an agent all publish the same address.
        var seen = new HashSet<URI>();
        return agents.stream().filter(agent -> seen.add(agent.address())).toList();
    }

    private static @Nullable String annotatedAddress(Node node) {
        var annotations = node.getMetadata().getAnnotations();
        return annotations == null ? null : annotations.get("kaptan.dev/agent-address");
    }

    private static String host(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
