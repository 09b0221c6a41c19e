package dev.kaptan.cli.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.nio.file.Path;
import java.util.Map;

/** Links to the page that shows the cluster, each of which signs one reader in. */
public final class UiLoginLink {

    private UiLoginLink() {}

    /**
     * A link for the user of a kubeconfig with a client certificate.
     *
     * @throws KubernetesClientException if the API gives no code
     */
    public static String create(Path kubeconfig) {
        try (var client = ApiClients.client(kubeconfig)) {
            // What follows the # stays in the browser: neither servers nor proxies log it.
            return client.getMasterUrl() + "ui/#code=" + code(client);
        }
    }

    private static String code(KubernetesClient client) {
        var answer = client.raw("/ui/codes", "POST", Map.of());
        var fields = client.getKubernetesSerialization().unmarshal(answer, Map.class);
        return String.valueOf(fields.get("code"));
    }

    /** A line for people who have just started the cluster; it is up without this line, too. */
    public static String describe(Path kubeconfig) {
        try {
            return "See it in a browser; this link signs you in once: %s%n"
                    .formatted(create(kubeconfig));
        } catch (KubernetesClientException e) {
            return "";
        }
    }
}
