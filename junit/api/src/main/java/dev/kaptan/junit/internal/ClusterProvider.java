package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.ServiceLoader;

/** The entry point of the runtime, found by {@link ServiceLoader} in its class loader. */
public interface ClusterProvider {

    /**
     * Starts a cluster.
     *
     * @throws IllegalArgumentException if the file is unusable, or a component, the version or the
     *     family is unknown
     */
    ClusterBackend start(ClusterSettings settings);

    /**
     * Begins an exploration.
     *
     * @param tests starts the cluster of a run
     */
    ExplorationBackend explore(ExploredTest.Factory tests, ExplorationSettings settings);

    /**
     * Rehearses an upgrade, and returns the report if it has findings, or else null.
     *
     * @throws IllegalArgumentException if it cannot judge
     */
    @Nullable String rehearse(RehearsalSettings settings) throws IOException, InterruptedException;

    /** Returns a backend for a cluster in another process, given its administrator's kubeconfig. */
    ClusterBackend connect(String kubeconfig);

    /**
     * Returns the URL for clients that configure themselves. It leads to the one cluster that
     * {@link ClusterBackend#receiveDefaultClients} selects, and expires when that cluster ends.
     */
    String defaultUrl();

    /** Reads UTF-8 up to the limit of a manifest. The name stands for the stream in an error. */
    String readManifest(InputStream in, String name) throws IOException;
}
