package dev.kaptan.cli.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.nio.file.Path;
import java.util.Map;

/** Creates one-time login links to the web UI. */
public final class UiLoginLinkFactory {

    private UiLoginLinkFactory() {}

    /**
     * Creates a link for the user of a kubeconfig with a client certificate.
     *
     * @throws KubernetesClientException if the API server does not issue a login code
     */
    public static String create(Path kubeconfig) {
        try (var client = ApiClientFactory.client(kubeconfig)) {
            // The URL fragment stays in the browser, so servers and proxies do not log it.
            return client.getMasterUrl() + "ui/#code=" + code(client);
        }
    }

    private static String code(KubernetesClient client) {
        var response = client.raw("/ui/codes", "POST", Map.of());
        var fields = client.getKubernetesSerialization().unmarshal(response, Map.class);
        return String.valueOf(fields.get("code"));
    }

    /** Returns a line with the link for the startup output; empty if no link can be created. */
    public static String describe(Path kubeconfig) {
        try {
            return "Open the web UI with this one-time login link: %s%n"
                    .formatted(create(kubeconfig));
        } catch (KubernetesClientException e) {
            return "";
        }
    }
}
