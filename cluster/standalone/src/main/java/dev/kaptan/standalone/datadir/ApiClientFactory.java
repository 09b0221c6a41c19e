package dev.kaptan.standalone.datadir;

import dev.kaptan.client.connect.ClientConfigReader;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.NameValidatingClient;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/** Creates Kubernetes API clients for the CLI commands. */
public final class ApiClientFactory {

    /**
     * The readiness path. It excludes the KMS check, because the API server can serve unencrypted
     * resources while a KMS plugin is down.
     */
    public static final String READYZ_PATH = "/readyz?exclude=kms-providers&exclude=disk-space";

    private ApiClientFactory() {}

    public static KubernetesClient client(Path kubeconfig) {
        return client(kubeconfig, null);
    }

    /**
     * Creates a client.
     *
     * @param server replaces the URL in the kubeconfig, unless it is null
     */
    public static KubernetesClient client(Path kubeconfig, @Nullable String server) {
        var config = ClientConfigReader.read(new Credentials.Kubeconfig(kubeconfig, server));
        config.setRequestRetryBackoffLimit(0);
        // Allow for a slow TLS handshake. A stopped server still fails immediately.
        config.setConnectionTimeout(20_000);
        config.setRequestTimeout(20_000);
        return NameValidatingClient.of(
                KubernetesClientFactory.builder().withConfig(config).build());
    }
}
