package dev.kaptan.cli.api;

import dev.kaptan.client.connect.NameValidatingClient;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import java.nio.file.Path;

/** Clients of the cluster's API for the commands of the launcher. */
public final class ApiClients {

    /** Without a plug-in that keeps keys all is served but what is encrypted by it. */
    public static final String READY = "/readyz?exclude=kms-providers";

    private ApiClients() {}

    public static KubernetesClient client(Path kubeconfig) {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setRequestRetryBackoffLimit(0);
        config.setConnectionTimeout(20_000); // with the handshake; a dead server refuses at once
        config.setRequestTimeout(20_000);
        return NameValidatingClient.of(new KubernetesClientBuilder().withConfig(config).build());
    }
}
