package dev.kaptan.cluster;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.cluster.component.ComponentSelection;
import dev.kaptan.cluster.component.ControllerManagerComponent;
import dev.kaptan.cluster.component.SchedulerComponent;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.admission.AdmissionPlugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The settings of a {@link KaptanCluster}. Unless told otherwise, the cluster keeps its state in
 * memory, enforces RBAC, runs all controllers and the scheduler, and has no Nodes. Not thread-safe.
 */
public final class ClusterBuilder {

    private final List<Plugin> plugins = new ArrayList<>();
    private final Set<String> disabled = new LinkedHashSet<>();
    private @Nullable Set<String> only;
    private @Nullable Backend backend;
    private int simulatedNodes;

    ClusterBuilder() {}

    /**
     * Runs the cluster on another store, API server and nodes. This is how the presets differ;
     * {@link Backend} is internal and may change in any release.
     */
    public ClusterBuilder backend(Backend other) {
        backend = other;
        return this;
    }

    /**
     * Adds the Nodes {@code node-1} to {@code node-COUNT}. Their Pods become ready, but nothing
     * runs in them.
     *
     * @param count 0 to 1,024
     */
    public ClusterBuilder simulatedNodes(int count) {
        if (count < 0 || count > SimulatedNodes.MAX_NODES) {
            throw new IllegalArgumentException(
                    "the number of simulated nodes must be 0 to 1024, not " + count);
        }
        simulatedNodes = count;
        return this;
    }

    /** Adds an admission plugin, which runs after the built-in ones and before the webhooks. */
    public ClusterBuilder admission(AdmissionPlugin plugin) {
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
        var added = Plugins.of(plugins);
        ComponentSelection.requireKnown(disabled, added);
        ComponentSelection.requireKnown(Objects.requireNonNullElse(only, Set.of()), added);
        var selection = new ComponentSelection(only, Set.copyOf(disabled));
        var chosen = Objects.requireNonNull(backend);
        return new KaptanCluster(
                chosen, selection, components(chosen, selection, selection.enabled(added)));
    }

    /** Returns the components, each after those that it depends on. */
    private List<Component> components(
            Backend chosen, ComponentSelection selection, Plugins enabled) {
        var clients = new ComponentClients(chosen);
        var components = new ArrayList<>(chosen.apiServer(enabled));
        components.add(clients);
        if (selection.needsControllerManager(enabled)) {
            components.add(
                    new ControllerManagerComponent(
                            chosen, clients, selection.disabledControllers(), enabled));
        }
        if (selection.runs(SchedulerComponent.NAME)) {
            components.add(new SchedulerComponent(chosen, clients, enabled));
        }
        boolean kubelets = selection.runs(SimulatedNodesComponent.NAME);
        if (kubelets) {
            components.addAll(chosen.nodeAgents(clients));
        }
        if (simulatedNodes > 0) {
            components.add(chosen.simulatedNodes(clients, simulatedNodes, kubelets));
        }
        return components;
    }
}
