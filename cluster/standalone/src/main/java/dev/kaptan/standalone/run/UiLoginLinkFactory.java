package dev.kaptan.standalone.run;

import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.nio.file.Path;
import java.security.SecureRandom;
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
            return create(client);
        }
    }

    private static String create(KubernetesClient client) {
        var server = client.getMasterUrl().toString();
        return create(
                client, NodeContainerEnvironment.ownsLocalhost() ? withoutTls(server) : server);
    }

    /**
     * Creates a link for the user of a client.
     *
     * @param server the URL at which a browser reaches the API server, with a trailing slash
     */
    public static String create(KubernetesClient client, String server) {
        // Put the code in the URL fragment, which browsers do not send, so that it is never
        // logged.
        return server + "ui/#code=" + code(client);
    }

    /**
     * On loopback, the UIs need no TLS, and so cause no warning about the certificate. Each link
     * has a new origin, in which no earlier user of the port can have left a page or a service
     * worker.
     */
    static String withoutTls(String server) {
        return server.replaceFirst(
                "^https://(127\\.0\\.0\\.1|localhost):",
                "http://kaptan-%016x.localhost:".formatted(new SecureRandom().nextLong()));
    }

    private static String code(KubernetesClient client) {
        var response = client.raw("/ui/codes", "POST", Map.of());
        var fields = client.getKubernetesSerialization().unmarshal(response, Map.class);
        return String.valueOf(fields.get("code"));
    }

    /** Returns the login link as a line of startup output, or an empty string on failure. */
    public static String describe(KubernetesClient client) {
        try {
            return "Open the web UI with this one-time login link: %s%n".formatted(create(client));
        } catch (KubernetesClientException e) {
            return "";
        }
    }
}
