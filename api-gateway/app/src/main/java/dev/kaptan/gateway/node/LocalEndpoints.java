package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The nodes and components in the API server's process. Requests to all others use the network.
 * Thread-safe.
 */
public final class LocalEndpoints {

    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final Map<String, Supplier<InProcessEndpoint.Response>> components =
            new ConcurrentHashMap<>();

    private record Node(
            InProcessEndpoint endpoint, Supplier<InProcessEndpoint.Connection> streams) {}

    /** Nodes without an agent, and what responds in its place. */
    private record Simulation(Predicate<String> nodes, BackendForwarder kubelets) {}

    private volatile Simulation simulation = new Simulation(name -> false, BackendForwarder.NONE);
    private volatile Function<ApiResponse.NodeStream, @Nullable BackendForwarder> pods =
            stream -> null;

    /** Hands all requests for some nodes to a forwarder. Their addresses are not their own. */
    public void simulate(Predicate<String> names, BackendForwarder kubelets) {
        simulation = new Simulation(names, kubelets);
    }

    /** Returns what responds for a node, or null if it has an agent. */
    public @Nullable BackendForwarder simulatorOf(@Nullable String node) {
        var current = simulation;
        return node != null && current.nodes().test(node) ? current.kubelets() : null;
    }

    /** Lets a forwarder respond to the logs, exec, attach and port-forward of some Pods. */
    public void servePods(Function<ApiResponse.NodeStream, @Nullable BackendForwarder> forwarders) {
        pods = forwarders;
    }

    /** Returns what responds in the place of a Pod's agent, or null. */
    public @Nullable BackendForwarder forwarderOf(ApiResponse.NodeStream stream) {
        return pods.apply(stream);
    }

    /**
     * @param streams opens a connection for logs, exec, attach and port-forward
     */
    public void addNode(
            String name,
            InProcessEndpoint endpoint,
            Supplier<InProcessEndpoint.Connection> streams) {
        nodes.put(name, new Node(endpoint, streams));
    }

    /**
     * @param name the name in {@code componentstatuses}
     */
    public void addComponent(String name, Supplier<InProcessEndpoint.Response> health) {
        components.put(name, health);
    }

    /**
     * Returns null if the node is not in this process, or serves the request only on a connection.
     */
    InProcessEndpoint.@Nullable Response callNode(String name, String method, String target) {
        var node = nodes.get(name);
        if (node == null) {
            return null;
        }
        try {
            return node.endpoint().handle(method, new URI(target));
        } catch (URISyntaxException e) {
            return null;
        }
    }

    /** Returns null if the node is not in this process. */
    InProcessEndpoint.@Nullable Connection connect(String name) {
        var node = nodes.get(name);
        return node == null ? null : node.streams().get();
    }

    /** Returns null if the component is not in this process. */
    InProcessEndpoint.@Nullable Response health(String component) {
        var health = components.get(component);
        return health == null ? null : health.get();
    }
}
