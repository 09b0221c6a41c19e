package dev.kaptan.cluster;

import dev.kaptan.cluster.component.Backend;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentManager;
import dev.kaptan.cluster.component.ComponentSelection;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.controller.ControllerManager;
import dev.kaptan.fault.Fault;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.CpuQuota;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * A Kubernetes cluster inside this JVM: an API server, controllers, a scheduler and nodes. {@code
 * kaptan up}, {@code kaptan envtest}, {@code @KaptanTest} and the Spring Boot starter are presets
 * of it. Thread-safe.
 *
 * <pre>{@code
 * try (var cluster = KaptanCluster.builder().inMemory().nodes(3)
 *         .admission(new RequireOwnerLabel()).start()) {
 *     cluster.client().resource(deployment).create();
 * }
 * }</pre>
 */
public final class KaptanCluster implements AutoCloseable {

    /** The name of the component that serves the API. */
    public static final String API_SERVER = Backend.API_SERVER;

    private static final Duration READY_TIMEOUT = CpuQuota.stretch(Duration.ofMinutes(2));
    private static final Duration READY_POLL_INTERVAL = Duration.ofMillis(2);

    private final Backend backend;
    private final ComponentSelection selection;
    private final ComponentManager components;
    private @Nullable KubernetesClient client;

    KaptanCluster(Backend backend, ComponentSelection selection, List<Component> components) {
        this.backend = backend;
        this.selection = selection;
        this.components = new ComponentManager(components);
    }

    /** Returns a builder with the default settings. */
    public static ClusterBuilder builder() {
        return new ClusterBuilder();
    }

    /** Returns the names of the components that are enabled, each after those that it needs. */
    public List<String> components() {
        return components.names();
    }

    /**
     * Starts the named components concurrently, or all if none is named, unless they are running.
     * They may not be ready yet when this returns.
     *
     * @throws IllegalArgumentException if a name is not among {@link #components}
     * @throws IllegalStateException if the cluster is closed
     * @throws StartupException if a component fails to start; the cluster is then closed
     */
    public KaptanCluster start(String... names) {
        try {
            components.start(names.length == 0 ? components() : List.of(names));
            return this;
        } catch (StartupException e) {
            close();
            throw e;
        }
    }

    /**
     * Stops the named components, until {@link #start} names them. The API server of a cluster in
     * memory keeps its objects meanwhile.
     *
     * @throws IllegalArgumentException if a name is not among {@link #components}
     */
    public void stop(String... names) {
        components.stop(List.of(names));
    }

    /** Returns the components that are not running or have not become ready since their start. */
    public List<String> unready() {
        return components.unready();
    }

    /**
     * Waits until all components are ready, and the {@code default} namespace accepts Pods.
     *
     * @throws StartupException after two minutes, or if the thread is interrupted; the cluster is
     *     then closed
     */
    public KaptanCluster awaitReady() {
        var deadline = Deadline.in(READY_TIMEOUT);
        try {
            for (var pending = pending(); !pending.isEmpty(); pending = pending()) {
                if (!deadline.pause(READY_POLL_INTERVAL)) {
                    var message =
                            "the cluster was not ready after %d s; it waited for %s, and was busy with %s"
                                    .formatted(READY_TIMEOUT.toSeconds(), pending, busy());
                    close();
                    throw new StartupException(message, null);
                }
            }
            return this;
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while starting", e);
        }
    }

    private List<String> pending() {
        var unready = unready();
        if (!unready.isEmpty() || !selection.runs(ControllerManager.SERVICE_ACCOUNT_CONTROLLER)) {
            return unready;
        }
        try {
            return client().serviceAccounts().inNamespace("default").withName("default").get()
                            == null
                    ? List.of("the ServiceAccount default/default")
                    : List.of();
        } catch (KubernetesClientException e) {
            return List.of(API_SERVER + " (" + e.getMessage() + ")");
        }
    }

    /**
     * Returns the parts of the running components that have work to do now, such as the names of
     * controllers. An empty list says nothing about requests and timers that are under way.
     */
    public List<String> busy() {
        return components.busy();
    }

    /**
     * Returns a client of the administrator, which calls the API server without a connection. It is
     * closed with the cluster.
     */
    public synchronized KubernetesClient client() {
        if (client == null) {
            client = backend.openAdminClient();
        }
        return client;
    }

    /**
     * Opens another client of the administrator. It needs no closing once the cluster is closed.
     *
     * @param name for {@link Fault#client}, such as {@code operator}
     */
    public KubernetesClient client(String name) {
        return embedded().openAdminClient(name, name);
    }

    /**
     * Returns the cluster's clock. Give it to an operator, so that {@link #advance} affects it too.
     */
    public Clock clock() {
        return backend.clock();
    }

    /**
     * Advances the cluster's clock. CronJobs, deadlines, timeouts and backoffs that become due fire
     * immediately. It waits up to two seconds for the cluster to be idle, both before and after.
     *
     * @throws IllegalArgumentException if the duration is negative or exceeds 1,000 years
     */
    public void advance(Duration by) {
        embedded().advance(by, () -> embedded().busy(this::busy));
    }

    /**
     * Injects a fault, which never affects the cluster's own components. {@link #client()} is named
     * {@code test}, and an HTTPS client has the name of its user. If several faults match a
     * request, the oldest applies. Those for watches apply once a watch is open.
     */
    public InjectedFault inject(Fault fault) {
        return embedded().inject(fault);
    }

    private InMemoryBackend embedded() {
        if (backend instanceof InMemoryBackend embedded) {
            return embedded;
        }
        throw new UnsupportedOperationException("this cluster has another backend");
    }

    /**
     * Returns a kubeconfig with the administrator's credentials, for kubectl and other processes.
     *
     * <p>A cluster in memory starts to listen on a free loopback port for them, unless it has a
     * port.
     *
     * @throws IOException if the kubeconfig cannot be read
     */
    public String kubeconfig() throws IOException {
        return backend.kubeconfig();
    }

    /** Stops all components, the API server last. */
    @Override
    public void close() {
        try (backend;
                components) {
            synchronized (this) {
                if (client != null) {
                    client.close();
                }
            }
        }
    }
}
