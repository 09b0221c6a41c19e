package dev.kaptan.agent.boot.network;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/**
 * Informers that use a separate kubeconfig, for objects that the node's own credentials may not
 * read. Connects on first use, because most clusters never need them.
 */
final class ClusterWideInformers implements AutoCloseable {

    private final Path kubeconfig;
    private final SkippedObjectListener skips;
    private @Nullable KubernetesClient client;
    private @Nullable SharedInformers informers;

    ClusterWideInformers(Path kubeconfig, SkippedObjectListener skips) {
        this.kubeconfig = kubeconfig;
        this.skips = skips;
    }

    synchronized SharedInformers informers() {
        var known = informers;
        if (known == null) {
            var opened =
                    KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "network");
            known = new SharedInformers(opened, skips);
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
