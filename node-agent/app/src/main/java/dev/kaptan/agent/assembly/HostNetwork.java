package dev.kaptan.agent.assembly;

import dev.kaptan.agent.network.HostNetworkServices;
import dev.kaptan.agent.network.HostPortChangeNotifier;
import dev.kaptan.agent.network.SharedHostNetwork;
import dev.kaptan.agent.network.UnprotectedPodStopper;
import dev.kaptan.agent.node.NetworkRulesProblem;
import dev.kaptan.agent.worker.PodNetworkRules;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An agent's access to the host's service proxy, NetworkPolicy enforcement and DNS server.
 *
 * @param own the services, if this agent runs them
 * @param shared where another agent of this process publishes them
 */
record HostNetwork(@Nullable HostNetworkServices own, @Nullable SharedHostNetwork shared) {

    private static final Logger LOG = LoggerFactory.getLogger(HostNetwork.class);

    /** Starts the services if the settings give them to this agent. */
    static HostNetwork start(AgentContext context, ContainerRuntime runtime, Cleanups cleanups)
            throws IOException {
        var settings = context.settings();
        var shared = context.host();
        if (!settings.serviceProxy().enabled()) {
            return new HostNetwork(null, shared);
        }
        var services =
                HostNetworkServices.start(
                        context.informers(),
                        context.controllers(),
                        runtime,
                        settings.serviceProxy(),
                        settings.agent(),
                        context.events(),
                        context.clock(),
                        context.server());
        cleanups.add(services);
        if (shared != null) {
            shared.publish(services);
        }
        return new HostNetwork(services, shared);
    }

    /** Returns null if no agent runs the services. Waits for another agent to start them. */
    private @Nullable HostNetworkServices services() {
        return own != null || shared == null ? own : shared.services();
    }

    /** Returns the configured DNS servers, or else the host's. */
    List<String> dnsServers(List<String> configured) {
        var services = configured.isEmpty() ? services() : null;
        return services == null ? configured : services.dnsServers();
    }

    PodNetworkRules rules() {
        return Objects.requireNonNullElse(services(), PodNetworkRules.NONE);
    }

    @Nullable NetworkRulesProblem rulesFailure() {
        if (own != null) {
            return own.rulesFailure();
        }
        return shared == null ? null : shared.rulesFailure();
    }

    /**
     * Binds the addresses of the sandboxes that an earlier agent has started, in the background.
     * Their rules could otherwise not be restored after a firewall reload.
     */
    void adoptSandboxes(ContainerRuntime runtime) {
        if (own != null || shared != null) {
            Thread.startVirtualThread(() -> {
                try {
                    runtime.sandboxes().forEach(sandbox -> rules().beginBinding(sandbox));
                } catch (ContainerRuntimeException e) {
                    LOG.debug("The sandboxes of an earlier agent cannot be listed", e);
                }
            });
        }
    }

    /** Adds the node to the services, without waiting for another agent to start them. */
    void addNode(AgentContext context, ContainerRuntime runtime) {
        if (own == null && shared == null) {
            return;
        }
        var pods = context.informers().of(context.boundPods());
        var stopper =
                new UnprotectedPodStopper(
                        pods, runtime, context.events()::warning, context.clock());
        Consumer<HostNetworkServices> add =
                services -> services.addNode(context.properties(), pods, stopper);
        if (own != null) {
            add.accept(own);
        } else if (shared != null) {
            shared.whenStarted(add);
        }
    }

    /** Keeps the host ports of the node's Pods in the service proxy. */
    void publishHostPorts(AgentContext context) {
        if (own == null && shared == null) {
            return;
        }
        context.informers()
                .of(context.boundPods())
                .handle(
                        new HostPortChangeNotifier(
                                context.properties().hostPortAddress(),
                                context.properties().address(),
                                (uid, ports) ->
                                        Objects.requireNonNull(services())
                                                .setHostPorts(uid, ports)));
    }
}
