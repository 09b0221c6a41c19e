package dev.kaptan.agent.node;

import io.fabric8.kubernetes.api.model.Node;

/** Where the agent tells users what became of its node. */
@FunctionalInterface
public interface NodeEventRecorder {
    /**
     * @param reason one CamelCase word, such as {@code NodeReady}
     */
    void record(Node node, String reason, String message);
}
