package dev.kaptan.standalone.process;

import dev.kaptan.agent.boot.EmbeddedAgent;
import dev.kaptan.agent.boot.NodeAgent;
import dev.kaptan.agent.boot.network.SharedHostNetwork;
import dev.kaptan.client.boot.EmbeddedService;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.cache.InformerCaches;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.gateway.inprocess.InProcessGateway;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ComponentArguments;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.startup.StartupException;
import dev.kaptan.standalone.store.StoreStarter;
import dev.kaptan.state.node.StateNode;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The running services of a standalone cluster (ADR 67). They start concurrently, and each waits
 * for its own dependencies. On shutdown, the node agents stop first and the store last.
 */
public final class StandaloneCluster implements AutoCloseable {

    private final Deque<Runnable> running = new ArrayDeque<>();
    private final List<StateNode> members = new CopyOnWriteArrayList<>();
    private final List<NodeAgent> agents = new CopyOnWriteArrayList<>();

    private final InProcessGateway gateway = new InProcessGateway();

    private StandaloneCluster() {}

    /**
     * Starts all services. The API server may not be ready yet when this returns.
     *
     * @throws StartupException if a service fails to start; the others are then stopped
     */
    public static StandaloneCluster start(ClusterOptions options, ClusterPki pki) {
        var arguments = new ComponentArguments(options, pki);
        var store = options.etcd() == null ? new StoreStarter(options, arguments) : null;
        var cluster = new StandaloneCluster();
        return cluster.start(store, cluster.services(arguments, store));
    }

    /** Starts only the store, for tools that require it to have no writers. */
    public static StandaloneCluster startStore(ClusterOptions options, ClusterPki pki) {
        var store = new StoreStarter(options, new ComponentArguments(options, pki));
        return new StandaloneCluster().start(store, List.of());
    }

    private StandaloneCluster start(@Nullable StoreStarter store, List<ServiceStarter> others) {
        try {
            var services = new ArrayList<ServiceStarter>();
            var plane = store == null ? null : store.pendingJoin();
            if (store != null && plane != null) {
                join(store, plane);
            } else if (store != null && store.needsScaleUp()) {
                grow(store);
            } else if (store != null) {
                services.addAll(members(store));
            }
            services.addAll(others);
            startAll(services);
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * @param start starts a service and returns the action that stops it
     */
    private record ServiceStarter(String name, Callable<Runnable> start) {}

    private List<ServiceStarter> services(
            ComponentArguments arguments, @Nullable StoreStarter store) {

        var localStore = store == null ? null : store.localStore();
        // Opening a client takes long in a new JVM, so the store and the gateway do not wait for
        // it.
        var server = new CompletableFuture<LocalApiServer>();
        var services = new ArrayList<ServiceStarter>();
        services.add(
                new ServiceStarter(
                        "api-gateway",
                        () ->
                                GatewayApplication.start(gateway, localStore, arguments.gateway())
                                        ::close));
        services.add(
                new ServiceStarter("informer caches", () -> startCaches(arguments.pki(), server)));
        services.add(
                new ServiceStarter(
                        "controller-service",
                        () ->
                                register(
                                        "controller-manager",
                                        ControllerApplication.embed(
                                                server.get(), arguments.controllers()))));
        services.add(
                new ServiceStarter(
                        "scheduler-service",
                        () ->
                                register(
                                        "scheduler",
                                        SchedulerApplication.embed(
                                                server.get(), arguments.scheduler()))));
        var options = arguments.options();
        var host =
                options.engine() instanceof NodeEngine.Simulated ? null : new SharedHostNetwork();
        for (int i = 0; i < options.nodes(); i++) {
            var name = options.nodeNames().get(i);
            var properties = arguments.agent(i);
            services.add(
                    new ServiceStarter(
                            "node-agent " + name,
                            () ->
                                    register(
                                            name,
                                            EmbeddedAgent.start(server.get(), host, properties))));
        }
        return services;
    }

    private Runnable register(String component, EmbeddedService service) {
        gateway.endpoints().addComponent(component, service::health);
        return service::close;
    }

    private Runnable register(String node, EmbeddedAgent embedded) {
        agents.add(embedded.agent());
        gateway.endpoints().addNode(node, embedded.endpoint());
        return embedded::close;
    }

    /** Opens a client that calls the API server in-process. */
    KubernetesClient openClient(Path kubeconfig, String program) {
        return KubernetesClientFactory.open(
                new Credentials.Kubeconfig(kubeconfig), program, new Interceptor() {}, gateway);
    }

    /** The caches watch as the controller manager, which may read everything. */
    private Runnable startCaches(ClusterPki pki, CompletableFuture<LocalApiServer> server) {
        try {
            var client = openClient(pki.kubeconfig("controller-manager.conf"), "shared-informers");
            var caches = new InformerCaches(client);
            server.complete(new LocalApiServer(gateway, caches));
            return () -> {
                try (client) {
                    caches.close();
                }
            };
        } catch (RuntimeException | Error e) {
            server.completeExceptionally(e);
            throw e;
        }
    }

    private List<ServiceStarter> members(StoreStarter store) {
        return store.members().stream()
                .map(member ->
                        new ServiceStarter("state-service", () -> register(store.start(member))))
                .toList();
    }

    private Runnable register(StoreStarter.RunningMember member) {
        members.add(member.node());
        return member.service()::close;
    }

    private void join(StoreStarter store, ControlPlaneConfig plane) {
        try {
            store.join(plane, member -> running.push(register(member)));
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            throw StartupException.of("state-service", e);
        }
    }

    /** Returns the highest revision that a store member of this process has applied. */
    long revision() {
        return members.stream()
                .mapToLong(node -> node.store().readLocally().revision())
                .max()
                .orElse(0);
    }

    /** Returns the client URLs of the store members on other hosts. */
    List<URI> otherMembers() {
        return members.stream()
                .map(node -> node.store().status())
                .flatMap(status ->
                        status.members().stream()
                                .filter(each -> each.id() != status.self().id())
                                .flatMap(each -> each.clientUrls().stream()))
                .map(URI::create)
                .toList();
    }

    private void grow(StoreStarter store) {
        try {
            store.scaleUp(member -> running.push(register(member)));
        } catch (UncheckedIOException | IllegalStateException e) {
            throw StartupException.of("state-service", e);
        }
    }

    private void startAll(List<ServiceStarter> services) {
        if (services.isEmpty()) {
            return;
        }
        try (var threads = Executors.newFixedThreadPool(services.size())) {
            List<Future<Runnable>> starting =
                    services.stream().map(service -> threads.submit(service.start())).toList();
            StartupException failure = null;
            for (int i = 0; i < starting.size(); i++) {
                try {
                    running.push(starting.get(i).get());
                } catch (ExecutionException e) {
                    failure =
                            failure == null
                                    ? StartupException.of(services.get(i).name(), e.getCause())
                                    : failure;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new StartupException("interrupted while starting", e);
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Records in the metrics that the node certificates could not be renewed. */
    void recordRenewalFailure() {
        for (var agent : agents) {
            agent.recordRenewalFailure(false);
            agent.recordRenewalFailure(true);
        }
    }

    /**
     * Returns the extra time that shutdown may take, because each node may terminate its Pods
     * first.
     */
    Duration stopTime() {
        return agents.stream()
                .map(NodeAgent::extraShutdownTimeout)
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        var stop = running.poll();
        if (stop != null) {
            try {
                stop.run();
            } finally {
                close();
            }
        }
    }
}
