package dev.kaptan.network.machine;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.Resource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Controllers;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.network.proxy.HostAccess;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps a way to the Pods of every other machine. A cluster on one machine has none, and nothing of
 * the host is touched. Routes, rules and the tunnel stay when it ends, so that connections go on.
 */
public final class MachineRoutes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MachineRoutes.class);
    private static final Duration FIRST_LIST = Duration.ofMillis(50);

    /** Firewalls and networks forget what others have set when they start anew. */
    private static final Duration LONGEST_TRUST = Duration.ofMinutes(1);

    private enum Work {
        ROUTES
    }

    private final HostLinks links;
    private final String serviceTable;
    private final String podNetwork;
    private final Set<String> own;
    private final EventRecorder events;
    private final Informer<Node> nodes;
    private final Informer<Namespace> settings;
    private final Controller<Work> controller;
    private Map<String, String> told = Map.of();

    /**
     * @param serviceTable name of the cluster's table of Services
     * @param podNetwork range of all Pods
     * @param own names of this machine's nodes
     * @param informers that may read Nodes and namespaces
     * @param events tell on a Node of this machine which others it does not reach
     */
    public MachineRoutes(
            HostAccess host,
            String serviceTable,
            String podNetwork,
            Set<String> own,
            Informers informers,
            Controllers controllers,
            EventRecorder events) {
        this.links = new HostLinks(host, serviceTable, podNetwork);
        this.serviceTable = serviceTable;
        this.podNetwork = podNetwork;
        this.own = Set.copyOf(own);
        this.events = events;
        this.controller = controllers.controller("machine_routes", 1, work -> follow());
        this.nodes = informers.of(Node.class);
        this.settings = informers.of(Resource.of(Namespace.class, "metadata.name=kube-system"));
    }

    /** Returns at once. */
    public void start() {
        nodes.handle(Handler.onAny(node -> controller.queue().add(Work.ROUTES)));
        settings.handle(Handler.onAny(namespace -> controller.queue().add(Work.ROUTES)));
        controller.start();
    }

    /** Writes the rules again, after something has removed them. Returns at once. */
    public void restore() {
        controller.queue().add(Work.ROUTES);
    }

    private Outcome follow() throws IOException, InterruptedException {
        if (!nodes.synced() || !settings.synced()) {
            return Outcome.again(FIRST_LIST);
        }
        var all = nodes.store().list();
        var far = FarNodes.of(all, own, podNetwork);
        var here = FarNodes.here(all, own, podNetwork);
        var wanted = far.equals(FarNodes.NONE) ? Links.NONE : plan(far, here);
        var troubles = links.follow(wanted);
        // Until its Node has a range of Pods, a machine has none that miss others.
        tell(all, here == null ? Map.of() : troubles);
        return wanted.isEmpty() ? Outcome.done() : Outcome.again(LONGEST_TRUST);
    }

    private Links plan(FarNodes far, Map.@Nullable Entry<String, String> here) throws IOException {
        var network = here == null ? null : LocalNetwork.of(here.getValue());
        var tunnel =
                here == null || network == null
                        ? null
                        : Tunnel.of(
                                serviceTable,
                                podNetwork,
                                here.getValue(),
                                here.getKey(),
                                network.mtu());
        return Links.plan(far, mode(), network, tunnel);
    }

    private PodNetworkMode mode() {
        var word =
                settings.store().list().stream()
                        .map(namespace -> namespace.getMetadata().getAnnotations())
                        .filter(Objects::nonNull)
                        .map(annotations -> annotations.get(PodNetworkMode.ANNOTATION))
                        .filter(Objects::nonNull)
                        .findFirst();
        try {
            return word.map(PodNetworkMode::parse).orElse(PodNetworkMode.AUTO);
        } catch (IllegalArgumentException e) {
            LOG.warn("{} of kube-system: {}", PodNetworkMode.ANNOTATION, e.getMessage());
            return PodNetworkMode.AUTO;
        }
    }

    /** What stays as it is, is news once. */
    private void tell(Collection<Node> all, Map<String, String> troubles) {
        troubles.forEach((machine, reason) -> {
            if (!reason.equals(told.get(machine))) {
                var message =
                        "this machine does not reach the Pods of %s: %s".formatted(machine, reason);
                LOG.warn(message);
                all.stream()
                        .filter(node -> own.contains(node.getMetadata().getName()))
                        .findFirst()
                        .ifPresent(node -> events.warning(node, "UnreachablePods", message));
            }
        });
        told = Map.copyOf(troubles);
    }

    /**
     * Removes what was set on a host; there may be nothing.
     *
     * @throws IOException where {@code nft} is missing or refuses
     */
    public static void remove(HostAccess host, String serviceTable, String podNetwork)
            throws IOException, InterruptedException {
        HostLinks.remove(host, serviceTable, podNetwork);
    }

    @Override
    public void close() {
        controller.close();
    }
}
