package dev.kaptan.agent.network;

import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/**
 * Informers that use a separate kubeconfig, for objects that the node's own credentials may not
 * read. Connects on first use, because most clusters never need them.
 */
final class ClusterWideInformers implements AutoCloseable {

    private final Path kubeconfig;
    private final SkippedObjectListener skips;
    private final @Nullable LocalApiServer local;
    private @Nullable KubernetesClient client;
    private @Nullable SharedInformers informers;

    /**
     * @param local null if the API server is in another process
     */
    ClusterWideInformers(
            Path kubeconfig, SkippedObjectListener skips, @Nullable LocalApiServer local) {
        this.local = local;
        this.kubeconfig = kubeconfig;
        this.skips = skips;
    }

    synchronized SharedInformers informers() {
        var known = informers;
        if (known == null) {
            var opened =
                    KubernetesClientFactory.open(
                            new Credentials.Kubeconfig(kubeconfig),
                            "kaptan-network",
                            new Interceptor() {},
                            local == null ? null : local.transport());
            known =
                    local == null
                            ? new SharedInformers(opened, skips)
                            : local.caches().informers(opened, skips);
            known.start();
            client = opened;
            informers = known;
        }
        return known;
    }

    @Override
    public synchronized void close() {
        if (informers != null) {
            informers.close();
        }
        if (client != null) {
            client.close();
        }
    }
}
