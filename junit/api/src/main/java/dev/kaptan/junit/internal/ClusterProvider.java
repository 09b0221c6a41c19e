package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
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
     * @param file an export to start from, if any
     * @param passphrase that of the export; null for that in the environment
     * @throws IllegalArgumentException if the file is unusable, or a component, the version or the
     *     family is unknown
     */
    ClusterBackend start(
            int nodes,
            boolean rbac,
            Set<String> disabled,
            String kubernetesVersion,
            String ipFamily,
            @Nullable Path file,
            @Nullable String passphrase);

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
