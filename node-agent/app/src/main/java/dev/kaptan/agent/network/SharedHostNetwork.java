package dev.kaptan.agent.network;

import dev.kaptan.agent.node.NetworkRulesProblem;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The network state shared by several agents in one JVM. One agent runs the service proxy, which
 * programs nftables and serves DNS for the Pods of all agents.
 */
public final class SharedHostNetwork {

    private static final long START_SECONDS = 5;

    private final CompletableFuture<HostNetworkServices> services = new CompletableFuture<>();

    public void publish(HostNetworkServices started) {
        services.complete(started);
    }

    /** Runs an action once the services have started. */
    public void whenStarted(Consumer<HostNetworkServices> action) {
        var _ = services.thenAccept(action);
    }

    /** Returns the host's network services, waiting until the service proxy has started. */
    public HostNetworkServices services() {
        return services.join();
    }

    /**
     * Like {@link HostNetworkServices#rulesFailure}, but waits briefly for the service proxy to
     * start.
     */
    public @Nullable NetworkRulesProblem rulesFailure() {
        try {
            return services.get(START_SECONDS, TimeUnit.SECONDS).rulesFailure();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | TimeoutException e) {
            return NetworkRulesProblem.PENDING;
        }
    }
}
