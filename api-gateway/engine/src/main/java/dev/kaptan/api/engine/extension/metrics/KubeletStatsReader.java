package dev.kaptan.api.engine.extension.metrics;

import java.io.IOException;

/** Reads usage statistics from kubelets. */
@FunctionalInterface
public interface KubeletStatsReader {

    /** Fails every call; for a server without kubelet credentials. */
    KubeletStatsReader NONE =
            (nodeName, host, port) -> {
                throw new IOException("this server has no credentials for node agents");
            };

    /**
     * Fetches the kubelet's {@code /stats/summary}; blocks for a few seconds at most.
     *
     * @param nodeName the name that the kubelet's certificate must contain
     */
    byte[] summary(String nodeName, String host, int port) throws IOException;
}
