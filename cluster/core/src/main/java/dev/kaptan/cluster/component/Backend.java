package dev.kaptan.cluster.component;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.process.SchedulerSettings;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Clock;
import java.util.List;

/**
 * What differs between the presets of a cluster: where its state is stored, how clients reach the
 * API server, and how Pods run. The builder adds the controllers and the scheduler.
 */
public interface Backend extends AutoCloseable {

    /** The name of the component that serves the API. */
    String API_SERVER = "api-gateway";

    /** Returns the store, if it is a component of its own, and then the API server. */
    List<Component> apiServer(Plugins plugins);

    /** Returns the election among the replicas that share the store; null if there are none. */
    default @Nullable ReplicaElection election() {
        return null;
    }

    /** Returns the node agents, if this backend runs any. */
    default List<Component> nodeAgents(ComponentClients clients) {
        return List.of();
    }

    /**
     * Returns simulated nodes.
     *
     * @param runPods false leaves the Pods that are bound to the Nodes pending
     */
    default Component simulatedNodes(
            ComponentClients clients, List<String> names, boolean runPods) {
        return new SimulatedNodesComponent(
                clients, clock(), names, ClusterIpFamily.IPV4, runPods ? PodScript.NONE : null);
    }

    /**
     * Opens a client with the credentials of a component. The caller closes it.
     *
     * @param meters receives the metrics of its requests
     */
    KubernetesClient openClient(ComponentIdentity component, MeterRegistry meters);

    /** Opens a client of the administrator. The caller closes it. */
    KubernetesClient openAdminClient();

    /**
     * Returns a kubeconfig with which other processes reach the API server as the administrator.
     */
    String kubeconfig() throws IOException;

    /** Returns the setup of a controller manager that is about to start. */
    ServiceSetup<ControllerSettings> controllerManager() throws IOException;

    /** Returns the setup of a scheduler that is about to start. */
    ServiceSetup<SchedulerSettings> scheduler(Plugins plugins);

    /** Returns the time of day as the components see it. */
    Clock clock();

    /** Creates the work queues of a component, on this backend's timers. The caller closes them. */
    ControllerFactory workQueues(ComponentIdentity component, MeterRegistry meters);

    /** Releases what outlives the components, after they have stopped. */
    @Override
    default void close() {}
}
