package dev.kaptan.agent.boot;

import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.SkipReport;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/**
 * Reads what the agent itself may not. It connects when it is asked for the first time: most
 * clusters never need it.
 */
final class WideView implements AutoCloseable {

    private final Path kubeconfig;
    private final SkipReport skips;
    private @Nullable KubernetesClient client;
    private @Nullable Informers informers;

    WideView(Path kubeconfig, SkipReport skips) {
        this.kubeconfig = kubeconfig;
        this.skips = skips;
    }

    synchronized Informers informers() {
        var known = informers;
        if (known == null) {
            var opened = ApiConnection.open(new Credentials.Kubeconfig(kubeconfig), "network");
            known = new Informers(opened, skips);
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
