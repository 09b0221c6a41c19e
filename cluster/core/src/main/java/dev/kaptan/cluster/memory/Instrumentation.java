package dev.kaptan.cluster.memory;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookCaller;

import org.jspecify.annotations.Nullable;

/** How a test observes and scripts a cluster in memory. The defaults change nothing. */
public interface Instrumentation {

    Instrumentation NONE = new Instrumentation() {};

    /** Returns the store that the API server uses in place of the given one. */
    default KeyValueStore store(KeyValueStore memory) {
        return memory;
    }

    /** Returns what calls webhooks in place of the given client. */
    default WebhookCaller webhooks(WebhookCaller client) {
        return client;
    }

    /** Returns what serves logs, exec and extension API servers in place of the simulation. */
    default BackendForwarder forwarder(BackendForwarder simulated) {
        return simulated;
    }

    /** Returns the decorator of a component's requests, such as {@code kube-scheduler}'s. */
    default RequestDecorator decorator(String component) {
        return RequestDecorator.NONE;
    }

    /** Returns the nodes that run containers, or null if there are only simulated ones. */
    default @Nullable RealNodes realNodes() {
        return null;
    }

    /** Returns what the containers of simulated nodes do. */
    default PodScript script() {
        return PodScript.NONE;
    }
}
