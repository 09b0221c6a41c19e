package dev.kaptan.network.route;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.client.workqueue.ReconcileResult;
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
public final class PodRouteController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PodRouteController.class);
    private static final Duration FIRST_LIST = Duration.ofMillis(50);

    /** Firewalls and networks forget what others have set when they start anew. */
    private static final Duration LONGEST_TRUST = Duration.ofMinutes(1);

    private enum SyncKey {
        ROUTES
    }

    private final HostRouteProgrammer links;
    private final String serviceTable;
    private final String podNetwork;
    private final Set<String> own;
    private final EventRecorder events;
    private final Informer<Node> nodes;
    private final Informer<Namespace> settings;
    private final Controller<SyncKey> controller;
    private Map<String, String> told = Map.of();

    /**
     * @param serviceTable name of the cluster's table of Services
     * @param podNetwork range of all Pods
     * @param own names of this machine's nodes
     * @param informers that may read Nodes and namespaces
     * @param events tell on a Node of this machine which others it does not reach
     */
    public PodRouteController(
            HostAccess host,
            String serviceTable,
            String podNetwork,
            Set<String> own,
            SharedInformers informers,
            ControllerFactory controllers,
            EventRecorder events) {
        this.links = new HostRouteProgrammer(host, serviceTable, podNetwork);
        this.serviceTable = serviceTable;
        this.podNetwork = podNetwork;
        this.own = Set.copyOf(own);
        this.events = events;
        this.controller = controllers.controller("machine_routes", 1, work -> follow());
        this.nodes = informers.of(Node.class);
        this.settings = informers.of(WatchedResource.of(Namespace.class, "metadata.name=kube-system"));
    }

    /** Returns at once. */
    public void start() {
        nodes.handle(InformerEventHandler.onAny(node -> controller.queue().add(SyncKey.ROUTES)));
        settings.handle(InformerEventHandler.onAny(namespace -> controller.queue().add(SyncKey.ROUTES)));
        controller.start();
    }

    /** Writes the rules again, after something has removed them. Returns at once. */
    public void restore() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult follow() throws IOException, InterruptedException {
        if (!nodes.synced() || !settings.synced()) {
            return ReconcileResult.again(FIRST_LIST);
        }
        var all = nodes.store().list();
        var far = RemotePodCidrs.of(all, own, podNetwork);
        var here = RemotePodCidrs.here(all, own, podNetwork);
        var wanted = far.equals(RemotePodCidrs.NONE) ? PodRoutePlan.NONE : plan(far, here);
        var troubles = links.follow(wanted);
        // Until its Node has a range of Pods, a machine has none that miss others.
        tell(all, here == null ? Map.of() : troubles);
        return wanted.isEmpty() ? ReconcileResult.done() : ReconcileResult.again(LONGEST_TRUST);
    }

    private PodRoutePlan plan(RemotePodCidrs far, Map.@Nullable Entry<String, String> here) throws IOException {
        var network = here == null ? null : LocalSubnet.of(here.getValue());
        var tunnel =
                here == null || network == null
                        ? null
                        : VxlanTunnel.of(
                                serviceTable,
                                podNetwork,
                                here.getValue(),
                                here.getKey(),
                                network.mtu());
        return PodRoutePlan.plan(far, mode(), network, tunnel);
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
        HostRouteProgrammer.remove(host, serviceTable, podNetwork);
    }

    @Override
    public void close() {
        controller.close();
    }
}
