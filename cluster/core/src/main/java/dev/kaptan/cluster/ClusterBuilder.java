package dev.kaptan.cluster;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.engine.server.AccessControl;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ComponentSelection;
import dev.kaptan.cluster.component.ControllerManagerComponent;
import dev.kaptan.cluster.component.SchedulerComponent;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.memory.AdvanceableClock;
import dev.kaptan.cluster.memory.Embedding;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.cluster.memory.Instrumentation;
import dev.kaptan.cluster.memory.PersistentStore;
import dev.kaptan.cluster.snapshot.ExportedObjects;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.admission.AdmissionPlugin;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings of a {@link KaptanCluster}. Unless told otherwise, the cluster keeps its state in
 * memory, enforces RBAC, runs all controllers and the scheduler, and has no Nodes. Not thread-safe.
 */
public final class ClusterBuilder {

    /** The controllers that need no workload API. */
    private static final Set<String> GENERIC_CONTROLLERS =
            Set.of(
                    "garbage-collector-controller",
                    "namespace-controller",
                    "serviceaccount-controller",
                    "clusterrole-aggregation-controller");

    /** What the Service {@code kubernetes} advertises if no port is set. */
    private static final int DEFAULT_PORT = 6443;

    private final List<Plugin> plugins = new ArrayList<>();
    private final Set<String> disabled = new LinkedHashSet<>();
    private @Nullable Set<String> only;
    private @Nullable Backend backend;
    private @Nullable Integer nodes;
    private KubernetesRelease release = KubernetesRelease.DEFAULT;
    private ClusterIpFamily family = ClusterIpFamily.IPV4;
    private @Nullable ExportedObjects exported;
    private Clock clock = Clock.systemUTC();
    private @Nullable PersistentStore store;
    private @Nullable MeterRegistry meters;
    private AccessControl access = AccessControl.STANDARD;
    private boolean rbac = true;
    private int port;
    private boolean customResourcesOnly;

    ClusterBuilder() {}

    /** Keeps all objects in the heap, until the cluster is closed. This is the default. */
    public ClusterBuilder inMemory() {
        backend = null;
        store = null;
        return this;
    }

    /** Keeps all objects in a store that outlives the cluster. */
    @Internal
    public ClusterBuilder store(PersistentStore persistent) {
        store = persistent;
        return this;
    }

    /** Changes how the API server admits clients. */
    @Internal
    public ClusterBuilder accessControl(AccessControl other) {
        access = other;
        return this;
    }

    /**
     * Adds the meters of the API server, the store, the controllers and the scheduler to a
     * registry, under upstream's names. A component's meters are removed when it stops.
     */
    public ClusterBuilder meterRegistry(MeterRegistry registry) {
        meters = registry;
        return this;
    }

    /**
     * Sets the clock that the cluster follows, to which {@link KaptanCluster#advance} adds. While
     * it stands still, so do all timers, including those of retries. The default is the system
     * clock.
     */
    public ClusterBuilder clock(Clock other) {
        clock = other;
        return this;
    }

    /**
     * Sets whether RBAC is enforced, which is the default.
     *
     * @param enforced false to make every authenticated user an administrator
     */
    public ClusterBuilder rbac(boolean enforced) {
        rbac = enforced;
        return this;
    }

    /**
     * Serves the API of another Kubernetes release than the newest.
     *
     * @param version such as {@code 1.34}
     * @throws IllegalArgumentException if Kaptan does not serve that release
     */
    public ClusterBuilder kubernetesVersion(String version) {
        release = KubernetesRelease.parse(version);
        return this;
    }

    /**
     * Sets the IP families of Services, simulated Nodes and their Pods.
     *
     * @param name {@code ipv4}, which is the default, {@code ipv6} or {@code dual}
     * @throws IllegalArgumentException if the name is another
     */
    public ClusterBuilder ipFamily(String name) {
        family = ClusterIpFamily.parse(name);
        return this;
    }

    /**
     * Starts with the objects in a file of {@code kaptan snapshot export}. The cluster has the
     * file's Service ranges and at least its number of nodes, which are simulated. Its volume data,
     * images and other options do not apply. A passphrase is read from {@code KAPTAN_PASSPHRASE}.
     *
     * @throws IllegalArgumentException if the file is unusable, or the passphrase missing or wrong
     */
    public ClusterBuilder from(Path file) {
        return from(file, null);
    }

    /** Like {@link #from(Path)}, with the passphrase of the file's Secrets unless it is null. */
    public ClusterBuilder from(Path file, @Nullable String passphrase) {
        exported = ExportedObjects.read(file, passphrase);
        return this;
    }

    /**
     * Serves HTTPS on a port of 127.0.0.1. Without one, the cluster opens a free port when {@link
     * KaptanCluster#kubeconfig} is first called.
     *
     * @param number 1 to 65535
     */
    public ClusterBuilder port(int number) {
        if (number < 1 || number > 65535) {
            throw new UserException("the port must be 1 to 65535, not " + number);
        }
        port = number;
        return this;
    }

    /**
     * Serves no Pods, Nodes, Services or other workload APIs, like upstream's generic control plane
     * (KEP-4080). What remains are CRDs and what they need: Namespaces, ConfigMaps, Secrets,
     * ServiceAccounts, Events, Leases, RBAC, admission and flow control, with their controllers.
     */
    public ClusterBuilder customResourcesOnly() {
        customResourcesOnly = true;
        return this;
    }

    /**
     * Runs the cluster on another store, API server and nodes. This is how the presets differ;
     * {@link Backend} is internal and may change in any release. It has its own version and ports.
     */
    @Internal
    public ClusterBuilder backend(Backend other) {
        backend = other;
        return this;
    }

    /**
     * Adds the simulated Nodes {@code node-1} to {@code node-COUNT}. Their Pods become ready, but
     * nothing runs in them.
     *
     * @param count 0 to 1,024
     */
    public ClusterBuilder nodes(int count) {
        if (count < 0 || count > SimulatedNodes.NODES_IN_POD_RANGE) {
            throw new UserException(
                    "the number of simulated nodes must be 0 to 1024, not " + count);
        }
        nodes = count;
        return this;
    }

    /** Adds an admission plugin, which runs after the built-in ones and before the webhooks. */
    public ClusterBuilder admission(AdmissionPlugin plugin) {
        return plugins(List.of(plugin));
    }

    /**
     * Like {@link #admission(AdmissionPlugin)}, for a lambda that accepts or rejects a request. To
     * change an object, use {@link #mutatingAdmission}.
     */
    public ClusterBuilder admission(ValidatingAdmissionPlugin plugin) {
        return plugins(List.of(plugin));
    }

    /** Like {@link #admission(AdmissionPlugin)}, for a lambda that changes an object. */
    public ClusterBuilder mutatingAdmission(MutatingAdmissionPlugin plugin) {
        return plugins(List.of(plugin));
    }

    /** Adds an authenticator of bearer tokens. */
    public ClusterBuilder authenticator(TokenAuthenticator plugin) {
        return plugins(List.of(plugin));
    }

    /** Adds an authorizer. */
    public ClusterBuilder authorizer(Authorizer plugin) {
        return plugins(List.of(plugin));
    }

    /** Adds a plugin to every profile of the scheduler. */
    public ClusterBuilder schedulerPlugin(SchedulerPlugin plugin) {
        return plugins(List.of(plugin));
    }

    /** Adds a controller, which shares the informer caches of the built-in ones. */
    public ClusterBuilder controller(ControllerPlugin plugin) {
        return plugins(List.of(plugin));
    }

    /** Adds plugins of any kind. Those of one kind are called in the order of their addition. */
    public ClusterBuilder plugins(Collection<? extends Plugin> added) {
        plugins.addAll(added);
        return this;
    }

    /** Like {@link #plugins(Collection)}. */
    public ClusterBuilder plugins(Plugin... added) {
        return plugins(List.of(added));
    }

    /**
     * Turns off components ({@code controller-manager}, {@code scheduler}, {@code kubelet}), single
     * controllers by their names in kube-controller-manager, such as {@code job-controller}, or
     * plugins.
     */
    public ClusterBuilder disable(String... names) {
        return disable(List.of(names));
    }

    /** Like {@link #disable(String...)}. */
    public ClusterBuilder disable(Collection<String> names) {
        disabled.addAll(names);
        return this;
    }

    /**
     * Turns off all components and built-in controllers except the named ones. The API server and
     * the added plugins stay on. {@code controller-manager} stands for all controllers.
     */
    public ClusterBuilder enableOnly(String... names) {
        return enableOnly(List.of(names));
    }

    /** Like {@link #enableOnly(String...)}. */
    public ClusterBuilder enableOnly(Collection<String> names) {
        only = new LinkedHashSet<>(names);
        return this;
    }

    /**
     * Starts the cluster, and returns once it is ready. The caller closes it.
     *
     * @throws IllegalArgumentException as {@link #build} does
     * @throws StartupException if a component fails to start or to become ready; nothing is left
     *     running
     */
    public KaptanCluster start() {
        return build().start().awaitReady();
    }

    /**
     * Assembles the cluster without starting any component. The caller closes it.
     *
     * @throws IllegalArgumentException if two plugins have the same name, or if a component that is
     *     named does not exist
     */
    public KaptanCluster build() {
        var selection =
                new ComponentSelection(
                        customResourcesOnly ? genericControllers() : only,
                        disabled,
                        Plugins.of(plugins));
        if (exported != null && store != null) {
            throw new UserException("a persistent cluster cannot start from a file");
        }
        var chosen = backend == null ? inMemoryBackend() : backend;
        if (exported != null) {
            load(exported, chosen);
        }
        return new KaptanCluster(chosen, selection, components(chosen, selection));
    }

    private void load(ExportedObjects objects, Backend chosen) {
        if (!(chosen instanceof InMemoryBackend memory)) {
            throw new UserException("only a cluster in memory starts from a file");
        }
        memory.load(objects);
        if (!customResourcesOnly) {
            nodes = Math.max(Objects.requireNonNullElse(nodes, 0), objects.manifest().nodes());
        }
    }

    private Set<String> genericControllers() {
        if (backend != null
                || nodes != null
                || (only != null && !GENERIC_CONTROLLERS.containsAll(only))) {
            throw new UserException(
                    "a cluster for custom resources only runs in memory, has no nodes, and no"
                            + " controllers but "
                            + String.join(", ", new TreeSet<>(GENERIC_CONTROLLERS)));
        }
        return Objects.requireNonNullElse(only, GENERIC_CONTROLLERS);
    }

    private Backend inMemoryBackend() {
        var served =
                new ServedApis(release, customResourcesOnly ? ServedApis::isGeneric : kind -> true);
        var memory =
                new InMemoryBackend(
                        new AdvanceableClock(clock),
                        time ->
                                InMemoryServerSettings.of(
                                                time, port == 0 ? DEFAULT_PORT : port, rbac)
                                        .with(served)
                                        .with(family),
                        Instrumentation.NONE);
        memory.listenOn(port);
        memory.embed(new Embedding(store, meters, access));
        return memory;
    }

    /** Returns the components, each after those that it depends on. */
    private List<Component> components(Backend chosen, ComponentSelection selection) {
        var enabled = selection.enabledPlugins();
        var clients = new ComponentClients(chosen);
        var components = new ArrayList<>(chosen.apiServer(enabled));
        components.add(clients);
        int servers = components.size();
        if (selection.needsControllerManager()) {
            components.add(new ControllerManagerComponent(chosen, clients, selection));
        }
        if (selection.runs(SchedulerComponent.NAME)) {
            components.add(new SchedulerComponent(chosen, clients, enabled));
        }
        boolean kubelets = selection.runs(SimulatedNodesComponent.NAME);
        if (kubelets) {
            components.addAll(chosen.nodeAgents(clients));
        }
        // Even without nodes, it deletes those that a persistent store has from an earlier run.
        if (nodes != null || (store != null && !customResourcesOnly)) {
            var saved = exported == null ? List.<String>of() : exported.manifest().chosenNames();
            var names = SnapshotManifest.nodeNames(saved, Objects.requireNonNullElse(nodes, 0));
            components.add(chosen.simulatedNodes(clients, names, kubelets));
        }
        var election = chosen.election();
        if (election != null) {
            components.subList(servers, components.size()).replaceAll(election::onLeader);
            components.add(servers, election);
        }
        return components;
    }
}
