package dev.kaptan.controller.replicas;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Lets {@link ReplicaController} treat ReplicaSets and ReplicationControllers alike. */
interface ReplicaOwnerAdapter<T extends HasMetadata> {
    Class<T> type();

    ReplicaOwner view(T object);

    /** Writes the status, with the object's resourceVersion as a precondition. */
    void updateStatus(KubernetesClient client, T object, ReplicaStatus status);
}
