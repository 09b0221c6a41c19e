package dev.kaptan.api.engine.registry.metrics;

import java.io.IOException;

/** The port to the agents of nodes. */
@FunctionalInterface
public interface KubeletStatsReader {

    /** Of a server that reaches no node. */
    KubeletStatsReader NONE =
            (nodeName, host, port) -> {
                throw new IOException("this server has no credentials for node agents");
            };

    /**
     * The kubelet's {@code /stats/summary}; blocks for some seconds at most.
     *
     * @param nodeName that the agent's certificate must carry
     */
    byte[] summary(String nodeName, String host, int port) throws IOException;
}
