package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.Node;

/** Records events about the agent's Node. */
@FunctionalInterface
public interface NodeEventRecorder {
    /**
     * Records an event about the Node.
     *
     * @param reason one CamelCase word, such as {@code NodeReady}
     */
    void record(Node node, String reason, String message);
}
