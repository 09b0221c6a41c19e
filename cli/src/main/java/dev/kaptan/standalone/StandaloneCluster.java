package dev.kaptan.standalone;

import dev.kaptan.agent.AgentApplication;
import dev.kaptan.agent.boot.SharedHost;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.gateway.GatewayApplication;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.standalone.join.ControlPlane;
import dev.kaptan.standalone.pki.ClusterPki;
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
 * The running services. They are started side by side, each waits by itself for those it needs;
 * they are stopped from the agents back to the store.
 */
final class StandaloneCluster implements AutoCloseable {

    private final Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();

    private StandaloneCluster() {}

    /**
     * Starts everything and returns when every service has started; readiness is the API's to tell.
     *
     * @throws StartFailure naming the service; those that had started are stopped again
     */
    static StandaloneCluster start(ClusterOptions options, ClusterPki pki) {
        var arguments = new ServiceArguments(options, pki);
        return options.etcd() == null
                ? start(new StoreStart(options, arguments), services(options, arguments))
                : start(null, services(options, arguments));
    }

    /** Starts only the store, for tools that need it without writers. */
    static StandaloneCluster startStore(ClusterOptions options, ClusterPki pki) {
        var store = new StoreStart(options, new ServiceArguments(options, pki));
        return start(store, List.of());
    }

    private static StandaloneCluster start(@Nullable StoreStart store, List<Service> others) {
        var cluster = new StandaloneCluster();
        try {
            var services = new ArrayList<Service>();
            var plane = store == null ? null : store.joining();
            if (store != null && plane != null) {
                cluster.join(store, plane);
            } else if (store != null && store.grows()) {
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

    private record Service(String name, Callable<ConfigurableApplicationContext> start) {}

    private static List<Service> services(ClusterOptions options, ServiceArguments arguments) {
        var services = new ArrayList<Service>();
        services.add(
                new Service("api-gateway", () -> GatewayApplication.start(arguments.gateway())));
        services.add(
                new Service(
                        "controller-service",
                        () -> ControllerApplication.start(arguments.controllers())));
        services.add(
                new Service(
                        "scheduler-service",
                        () -> SchedulerApplication.start(arguments.scheduler())));
        var host = new SharedHost();
        boolean simulated = options.engine() instanceof NodeEngine.Simulated;
        for (int i = 0; i < options.nodes(); i++) {
            int index = i;
            services.add(
                    new Service(
                            "node-agent " + options.nodeNames().get(i),
                            () ->
                                    simulated
                                            ? AgentApplication.start(arguments.agent(index))
                                            : AgentApplication.start(
                                                    host, arguments.agent(index))));
        }
        return services;
    }

    private static List<Service> members(StoreStart store) {
        return store.members().stream()
                .map(member -> new Service("state-service", () -> store.start(member)))
                .toList();
    }

    private void join(StoreStart store, ControlPlane plane) {
        try {
            store.join(plane, running::push);
        } catch (IOException | IllegalStateException e) {
            throw StartFailure.of("state-service", e);
        }
    }

    /** Client URLs of the store's members that are not on this machine. */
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

    private void grow(StoreStart store) {
        try {
            store.grow(running::push);
        } catch (IllegalStateException e) {
            throw StartFailure.of("state-service", e);
        }
    }

    private void startAll(List<Service> services) {
        if (services.isEmpty()) {
            return;
        }
        try (var threads = Executors.newFixedThreadPool(services.size())) {
            List<Future<ConfigurableApplicationContext>> starting =
                    services.stream().map(service -> threads.submit(service.start())).toList();
            StartFailure failure = null;
            for (int i = 0; i < starting.size(); i++) {
                try {
                    running.push(starting.get(i).get());
                } catch (ExecutionException e) {
                    failure =
                            failure == null
                                    ? StartFailure.of(services.get(i).name(), e.getCause())
                                    : failure;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new StartFailure("interrupted while starting", e);
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Counts that the certificates of the nodes could not be renewed. */
    void notRenewed() {
        for (var service : running) {
            AgentApplication.notRenewed(service, false);
            AgentApplication.notRenewed(service, true);
        }
    }

    /** How much longer than usual it may take to stop: each node may end its Pods first. */
    Duration stopTime() {
        return running.stream()
                .map(AgentApplication::stopTime)
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }
}
