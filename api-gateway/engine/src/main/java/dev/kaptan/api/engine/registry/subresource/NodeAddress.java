package dev.kaptan.api.engine.registry.subresource;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Where a node is.
 *
 * @param host that its agent listens at
 * @param port of the agent
 * @param machine address of everything else on the node
 */
public record NodeAddress(String name, String host, int port, String machine) {

    /**
     * An agent on the gateway's own machine may listen at a loopback address alone, which means
     * another place to Pods. Only these are taken from here: any other address is in the status.
     */
    private static final String AGENT_ADDRESS = "kaptan.dev/agent-address";

    private static final int USUAL_PORT = 10250;

    /** Upstream's default of {@code --kubelet-preferred-address-types}. */
    private static final List<String> PREFERRED =
            List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

    /** A Hostname is what people call the node; only an address surely leads there. */
    private static final List<String> RESOLVABLE = List.of("InternalIP", "ExternalIP");

    /**
     * @throws ApiException NotFound where the node is gone, InternalError where it tells no address
     */
    public static NodeAddress of(ServedResources resources, String nodeName) {
        ServedResource nodes = resources.require("", "v1", "nodes");
        StoredObject stored = nodes.read(nodes.key("", nodeName));
        if (stored == null) {
            throw ApiException.notFound("", "nodes", nodeName);
        }
        ObjectNode node = stored.object();
        int port =
                Json.at(node, "status", "daemonEndpoints", "kubeletEndpoint", "Port")
                        .asInt(USUAL_PORT);
        String agent = Json.text(node, "metadata", "annotations", AGENT_ADDRESS);
        String machine = host(node, nodeName);
        return new NodeAddress(
                nodeName, agent.matches("127(\\.\\d{1,3}){3}") ? agent : machine, port, machine);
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
