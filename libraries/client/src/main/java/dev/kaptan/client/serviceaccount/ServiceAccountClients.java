package dev.kaptan.client.serviceaccount;

import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.NameValidatingClient;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;

import java.time.InstantSource;

/**
 * Clients that act as ServiceAccounts, as the controllers of upstream's {@code
 * kube-controller-manager --use-service-account-credentials} do. All share one connection.
 */
public final class ServiceAccountClients implements AutoCloseable {
    private final KubernetesClient connection;
    private final String userPrefix;
    private final boolean own;

    private ServiceAccountClients(KubernetesClient connection, String userPrefix, boolean own) {
        this.connection = connection;
        this.userPrefix = userPrefix;
        this.own = own;
    }

    /**
     * Uses tokens, except over plain HTTP: everybody is the administrator there, as in a test, and
     * impersonates the accounts, which need not exist.
     *
     * @param component creates the accounts and requests their tokens; stays the caller's
     * @param namespace of the accounts
     */
    public static ServiceAccountClients open(
            KubernetesClient component, String namespace, InstantSource clock) {
        return component.getMasterUrl().getProtocol().equals("https")
                ? withTokens(component, namespace, clock)
                : new ServiceAccountClients(component, "system:serviceaccount:" + namespace + ":", false);
    }

    /**
     * An account that is missing is created, and its first token requested, when its client sends
     * the first request.
     */
    public static ServiceAccountClients withTokens(
            KubernetesClient component, String namespace, InstantSource clock) {
        var tokens = new ServiceAccountTokenCache(component, namespace, clock);
        var agent = component.getConfiguration().getUserAgent();
        var headers = new ServiceAccountTokenInterceptor(tokens, namespace, agent);
        return new ServiceAccountClients(ApiConnection.withoutUser(component, headers), "", true);
    }

    /** A client that acts as one account. It works until {@link #close}, and needs no closing. */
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
        if (own) {
            connection.close();
        }
    }
}
