package dev.kaptan.network.route;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.plugin.controller.ReconcileResult;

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
 * Maintains the routes of one IP family to the Pods on every other host. It changes nothing in a
 * single-host cluster. Routes, rules and the tunnel remain after shutdown, so that connections
 * survive.
 */
public final class PodRouteController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PodRouteController.class);
    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(50);

    /** The resync interval, which restores routes and rules after a firewall or network restart. */
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);

    private enum SyncKey {
        ROUTES
    }

    private final HostRouteProgrammer routeProgrammer;
    private final String serviceTable;
    private final String podNetwork;
    private final Set<String> localNodes;
    private final EventRecorder events;
    private final Informer<Node> nodes;
    private final Informer<Namespace> settings;
    private final Controller<SyncKey> controller;
    private Map<String, String> reported = Map.of();

    /**
     * Creates the controller.
     *
     * @param serviceTable the name of the cluster's nftables table for Services
     * @param podNetwork the cluster's Pod CIDR
     * @param localNodes the names of this host's Nodes
     * @param informers must be able to read Nodes and namespaces
     * @param events reports unreachable hosts on one of this host's Nodes
     */
    public PodRouteController(
            PrivilegedHostAccess host,
            String serviceTable,
            String podNetwork,
            Set<String> localNodes,
            SharedInformers informers,
            ControllerFactory controllers,
            EventRecorder events) {
        this.routeProgrammer = new HostRouteProgrammer(host, serviceTable, podNetwork);
        this.serviceTable = serviceTable;
        this.podNetwork = podNetwork;
        this.localNodes = Set.copyOf(localNodes);
        this.events = events;
        this.controller =
                controllers.controller(
                        IpFamily.of(podNetwork).select("machine_routes", "machine_routes_ipv6"),
                        1,
                        syncKey -> sync());
        this.nodes = informers.of(Node.class);
        this.settings =
                informers.of(WatchedResource.of(Namespace.class, "metadata.name=kube-system"));
    }

    /** Starts the controller and returns immediately. */
    public void start() {
        nodes.handle(InformerEventHandler.onAny(node -> controller.queue().add(SyncKey.ROUTES)));
        settings.handle(
                InformerEventHandler.onAny(namespace -> controller.queue().add(SyncKey.ROUTES)));
        controller.start();
    }

    /** Schedules a rewrite of the nftables rules, after another program has removed them. */
    public void restore() {
        controller.queue().add(SyncKey.ROUTES);
    }

    private ReconcileResult sync() throws IOException, InterruptedException {
        if (!nodes.synced() || !settings.synced()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        var all = nodes.store().list();
        var remote = RemotePodCidrs.of(all, localNodes, podNetwork);
        var local = RemotePodCidrs.localEntry(all, localNodes, podNetwork);
        var desired = remote.equals(RemotePodCidrs.NONE) ? PodRoutePlan.NONE : plan(remote, local);
        var failures = routeProgrammer.apply(desired);
        // Report no failures while this host has no Pod CIDR, because it has no Pods yet.
        reportFailures(all, local == null ? Map.of() : failures);
        return desired.isEmpty()
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(RESYNC_PERIOD);
    }

    private PodRoutePlan plan(RemotePodCidrs remote, Map.@Nullable Entry<String, String> local)
            throws IOException {
        var network = local == null ? null : LocalSubnet.of(local.getValue());
        var tunnel =
                local == null || network == null
                        ? null
                        : VxlanTunnel.of(
                                serviceTable,
                                podNetwork,
                                local.getValue(),
                                local.getKey(),
                                network.mtu());
        return PodRoutePlan.plan(remote, mode(), network, tunnel);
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

    /** Reports each unreachable host once, and again only if the reason changes. */
    private void reportFailures(Collection<Node> all, Map<String, String> failures) {
        failures.forEach((host, reason) -> {
            if (!reason.equals(reported.get(host))) {
                var message = "this host cannot reach the Pods on %s: %s".formatted(host, reason);
                LOG.warn(message);
                all.stream()
                        .filter(node -> localNodes.contains(node.getMetadata().getName()))
                        .findFirst()
                        .ifPresent(node -> events.warning(node, "UnreachablePods", message));
            }
        });
        reported = Map.copyOf(failures);
    }

    /**
     * Removes the cluster's inter-host routes, nftables rules and VXLAN device from the host.
     *
     * @throws IOException if {@code nft} is missing or fails
     */
    public static void remove(PrivilegedHostAccess host, String serviceTable, String podNetwork)
            throws IOException, InterruptedException {
        HostRouteProgrammer.remove(host, serviceTable, podNetwork);
    }

    @Override
    public void close() {
        controller.close();
    }
}
