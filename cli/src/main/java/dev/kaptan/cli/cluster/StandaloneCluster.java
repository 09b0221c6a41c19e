package dev.kaptan.cli.cluster;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.agent.boot.network.SharedHostNetwork;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ComponentArguments;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.pki.ClusterPki;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.cli.store.StoreStarter;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.state.node.StateNode;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The running services of a standalone cluster. They start concurrently, and each waits for its own
 * dependencies. On shutdown, the node agents stop first and the store last.
 */
final class StandaloneCluster implements AutoCloseable {

    private final Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();

    private StandaloneCluster() {}

    /**
     * Starts all services. The API server may not be ready yet when this returns.
     *
     * @throws StartupException if a service fails to start; the others are then stopped
     */
    static StandaloneCluster start(ClusterOptions options, ClusterPki pki) {
        var arguments = new ComponentArguments(options, pki);
        return options.etcd() == null
                ? start(new StoreStarter(options, arguments), services(options, arguments))
                : start(null, services(options, arguments));
    }

    /** Starts only the store, for tools that require it to have no writers. */
    static StandaloneCluster startStore(ClusterOptions options, ClusterPki pki) {
        var store = new StoreStarter(options, new ComponentArguments(options, pki));
        return start(store, List.of());
    }

    private static StandaloneCluster start(
            @Nullable StoreStarter store, List<ServiceStarter> others) {
        var cluster = new StandaloneCluster();
        try {
            var services = new ArrayList<ServiceStarter>();
            var plane = store == null ? null : store.pendingJoin();
            if (store != null && plane != null) {
                cluster.join(store, plane);
            } else if (store != null && store.needsScaleUp()) {
                cluster.grow(store);
            } else if (store != null) {
                services.addAll(members(store));
            }
            services.addAll(others);
            cluster.startAll(services);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private record ServiceStarter(String name, Callable<ConfigurableApplicationContext> start) {}

    private static List<ServiceStarter> services(
            ClusterOptions options, ComponentArguments arguments) {
        var services = new ArrayList<ServiceStarter>();
        services.add(
                new ServiceStarter(
                        "api-gateway", () -> GatewayApplication.start(arguments.gateway())));
        services.add(
                new ServiceStarter(
                        "controller-service",
                        () -> ControllerApplication.start(arguments.controllers())));
        services.add(
                new ServiceStarter(
                        "scheduler-service",
                        () -> SchedulerApplication.start(arguments.scheduler())));
        var host = new SharedHostNetwork();
        boolean simulated = options.engine() instanceof NodeEngine.Simulated;
        for (int i = 0; i < options.nodes(); i++) {
            int index = i;
            services.add(
                    new ServiceStarter(
                            "node-agent " + options.nodeNames().get(i),
                            () ->
                                    simulated
                                            ? AgentApplication.start(arguments.agent(index))
                                            : AgentApplication.start(
                                                    host, arguments.agent(index))));
        }
        return services;
    }

    private static List<ServiceStarter> members(StoreStarter store) {
        return store.members().stream()
                .map(member -> new ServiceStarter("state-service", () -> store.start(member)))
                .toList();
    }

    private void join(StoreStarter store, ControlPlaneConfig plane) {
        try {
            store.join(plane, running::push);
        } catch (IOException | IllegalStateException e) {
            throw StartupException.of("state-service", e);
        }
    }

    /** Returns the client URLs of the store members on other hosts. */
    List<URI> otherMembers() {
        return running.stream()
                .flatMap(each -> each.getBeanProvider(StateNode.class).stream())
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
            store.scaleUp(running::push);
        } catch (IllegalStateException e) {
            throw StartupException.of("state-service", e);
        }
    }

    private void startAll(List<ServiceStarter> services) {
        if (services.isEmpty()) {
            return;
        }
        try (var threads = Executors.newFixedThreadPool(services.size())) {
            List<Future<ConfigurableApplicationContext>> starting =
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
        for (var service : running) {
            AgentApplication.recordRenewalFailure(service, false);
            AgentApplication.recordRenewalFailure(service, true);
        }
    }

    /**
     * Returns the extra time that shutdown may take, because each node may terminate its Pods
     * first.
     */
    Duration stopTime() {
        return running.stream()
                .map(AgentApplication::extraShutdownTimeout)
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }
}
