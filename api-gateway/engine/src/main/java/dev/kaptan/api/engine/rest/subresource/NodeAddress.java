package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The addresses of a node.
 *
 * @param host the address on which its kubelet listens
 * @param port the kubelet's port
 * @param nodeHost the address for all other ports on the node
 */
public record NodeAddress(String name, String host, int port, String nodeHost) {

    /**
     * The Node annotation that gives the kubelet's loopback address, for a kubelet on the gateway's
     * own host. Values other than loopback addresses are ignored.
     */
    private static final String AGENT_ADDRESS = "kaptan.dev/agent-address";

    static final int DEFAULT_KUBELET_PORT = 10250;

    /** Upstream's default of {@code --kubelet-preferred-address-types}. */
    private static final List<String> PREFERRED =
            List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

    /** The address types that are tried first, because they need no DNS lookup. */
    private static final List<String> RESOLVABLE = List.of("InternalIP", "ExternalIP");

    /**
     * Returns the addresses of the named Node.
     *
     * @throws ApiException NotFound if the Node does not exist, InternalError if it reports no
     *     address
     */
    public static NodeAddress of(ServedResources resources, String nodeName) {
        ServedResource nodes = resources.require("", "v1", "nodes");
        StoredObject stored = nodes.read(nodes.key("", nodeName));
        if (stored == null) {
            throw ApiException.notFound("", "nodes", nodeName);
        }
        ObjectNode node = stored.object();
        int reported =
                Json.at(node, "status", "daemonEndpoints", "kubeletEndpoint", "Port").asInt(0);
        int port = reported > 0 ? reported : DEFAULT_KUBELET_PORT;
        String agent = Json.text(node, "metadata", "annotations", AGENT_ADDRESS);
        String nodeHost = host(node, nodeName);
        return new NodeAddress(
                nodeName, agent.matches("127(\\.\\d{1,3}){3}") ? agent : nodeHost, port, nodeHost);
    }

    private static String host(ObjectNode node, String nodeName) {
        List<ObjectNode> addresses = Json.objectsAt(node, "status", "addresses");
        for (List<String> types : List.of(RESOLVABLE, PREFERRED)) {
            for (String type : types) {
                for (ObjectNode address : addresses) {
                    if (Json.text(address, "type").equals(type)) {
                        return Json.text(address, "address");
                    }
                }
            }
        }
        throw ApiException.internalError(
                new IllegalStateException(
                        "no preferred addresses found for node "
                                + nodeName
                                + "; known addresses: []"));
    }
}
