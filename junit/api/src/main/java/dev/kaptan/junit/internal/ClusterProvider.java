package dev.kaptan.junit.internal;

import java.util.ServiceLoader;
import java.util.Set;

/** The entry point of the runtime, found by {@link ServiceLoader} in its class loader. */
public interface ClusterProvider {

    /**
     * Starts a cluster.
     *
     * @param disabled the components that do not run
     * @param kubernetesVersion empty for the default
     * @param ipFamily {@code ipv4}, {@code ipv6} or {@code dual}
     * @throws IllegalArgumentException if a component, the version or the family is unknown
     */
    ClusterBackend start(
            int nodes,
            boolean rbac,
            Set<String> disabled,
            String kubernetesVersion,
            String ipFamily);

    /**
     * Begins an exploration.
     *
     * @param tests starts the cluster of a run
     */
    ExplorationBackend explore(ExploredTest.Factory tests, RunSettings settings);

    /** Returns a backend for a cluster in another process, given its administrator's kubeconfig. */
    ClusterBackend connect(String kubeconfig);

    /**
     * Returns the URL for clients that configure themselves. It leads to the one cluster that
     * {@link ClusterBackend#receiveDefaultClients} selects, and expires when that cluster ends.
     */
    String defaultUrl();
}
