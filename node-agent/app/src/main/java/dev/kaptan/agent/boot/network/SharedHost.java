package dev.kaptan.agent.boot.network;

import dev.kaptan.agent.node.NetworkRulesCondition;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The machine of several agents in one JVM. One of them has the service proxy, which makes the
 * rules and answers the names for the Pods of all.
 */
public final class SharedHost {

    private static final long START_SECONDS = 5;

    private final CompletableFuture<HostNetworkServices> services = new CompletableFuture<>();

    void serve(HostNetworkServices started) {
        services.complete(started);
    }

    /** Waits until the agent that has the service proxy has started it. */
    public HostNetworkServices services() {
        return services.join();
    }

    /**
     * As {@link HostNetworkServices#rulesFailure}; waits a while for the service proxy to start.
     */
    public @Nullable String rulesFailure() {
        try {
            return services.get(START_SECONDS, TimeUnit.SECONDS).rulesFailure();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | TimeoutException e) {
            return NetworkRulesCondition.PENDING;
        }
    }
}
