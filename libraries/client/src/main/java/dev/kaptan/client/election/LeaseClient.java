package dev.kaptan.client.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** Reads and writes one Lease. Every method throws a {@code RuntimeException} on failure. */
public interface LeaseClient {
    /** Returns the Lease, or null if it does not exist. */
    @Nullable Lease get();

    /** Creates the Lease; fails if another candidate has already created it. */
    Lease create(Lease lease);

    /** Replaces the Lease; fails if its resourceVersion is stale. */
    Lease update(Lease lease);

    /** Returns an implementation backed by the API server. */
    static LeaseClient over(KubernetesClient client, String namespace, String name) {
        var leases = client.leases().inNamespace(namespace);
        return new LeaseClient() {
            @Override
            public @Nullable Lease get() {
                return leases.withName(name).get();
            }

            @Override
            public Lease create(Lease lease) {
                return leases.resource(lease).create();
            }

            @Override
            public Lease update(Lease lease) {
                return leases.resource(lease).update();
            }
        };
    }
}
