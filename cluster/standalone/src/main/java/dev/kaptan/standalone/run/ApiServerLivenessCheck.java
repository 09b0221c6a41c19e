package dev.kaptan.standalone.run;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.util.function.BooleanSupplier;

/**
 * Checks that the API server handles requests. It does not check the store, because restarting this
 * process would not repair etcd or restore a quorum, but would interrupt DNS and Ingress.
 */
public final class ApiServerLivenessCheck implements BooleanSupplier, AutoCloseable {

    private final KubernetesClient client;

    /** Takes ownership of the client. */
    public ApiServerLivenessCheck(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns true on any HTTP response, because an administrator's policy may reject the request.
     */
    @Override
    public boolean getAsBoolean() {
        try {
            client.raw("/livez/ping");
            return true;
        } catch (KubernetesClientException e) {
            return e.getCode() > 0;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
