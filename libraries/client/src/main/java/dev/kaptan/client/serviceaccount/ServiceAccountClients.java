package dev.kaptan.client.serviceaccount;

import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.NameValidatingClient;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;

import java.time.InstantSource;

/**
 * Provides clients that authenticate as ServiceAccounts, as the controllers of upstream's {@code
 * kube-controller-manager --use-service-account-credentials} do. All share one connection.
 */
public final class ServiceAccountClients implements AutoCloseable {
    private final KubernetesClient connection;
    private final String userPrefix;
    private final boolean ownsConnection;

    private ServiceAccountClients(
            KubernetesClient connection, String userPrefix, boolean ownsConnection) {
        this.connection = connection;
        this.userPrefix = userPrefix;
        this.ownsConnection = ownsConnection;
    }

    /**
     * Creates the ServiceAccount clients. Over HTTPS they authenticate with tokens. Over plain
     * HTTP, as in tests, they use impersonation, and the ServiceAccounts need not exist.
     *
     * @param component the client that creates the ServiceAccounts and requests their tokens; the
     *     caller must close it
     * @param namespace the namespace of the ServiceAccounts
     */
    public static ServiceAccountClients open(
            KubernetesClient component, String namespace, InstantSource clock) {
        return component.getMasterUrl().getProtocol().equals("https")
                ? withTokens(component, namespace, clock)
                : new ServiceAccountClients(
                        component, "system:serviceaccount:" + namespace + ":", false);
    }

    /**
     * Creates clients that authenticate with tokens. On first use, a client creates its
     * ServiceAccount if necessary and requests a token.
     */
    public static ServiceAccountClients withTokens(
            KubernetesClient component, String namespace, InstantSource clock) {
        var tokens = new ServiceAccountTokenCache(component, namespace, clock);
        var agent = component.getConfiguration().getUserAgent();
        var headers = new ServiceAccountTokenInterceptor(tokens, namespace, agent);
        return new ServiceAccountClients(
                KubernetesClientFactory.withoutCredentials(component, headers), "", true);
    }

    /**
     * Returns a client for one ServiceAccount. It is valid until {@link #close} and does not need
     * to be closed itself.
     */
    public KubernetesClient of(String account) {
        var request =
                new RequestConfigBuilder(connection.getConfiguration().getRequestConfig())
                        .withImpersonateUsername(userPrefix + account)
                        .build();
        return NameValidatingClient.of(
                connection
                        .adapt(NamespacedKubernetesClient.class)
                        .withRequestConfig(request)
                        .call(client -> client));
    }

    @Override
    public void close() {
        if (ownsConnection) {
            connection.close();
        }
    }
}
