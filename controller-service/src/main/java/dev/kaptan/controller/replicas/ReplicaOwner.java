package dev.kaptan.controller.replicas;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;

import java.util.Objects;

/**
 * The fields that a ReplicaSet and a ReplicationController have in common.
 *
 * @param object the underlying API object
 */
record ReplicaOwner(
        HasMetadata object,
        LabelSelector selector,
        int replicas,
        int minReadySeconds,
        PodTemplateSpec template,
        ReplicaStatus status) {
    ReplicaOwner {
        Objects.requireNonNull(object, "object");
        Objects.requireNonNull(selector, "selector");
        Objects.requireNonNull(template, "template");
    }

    boolean terminating() {
        return OwnerReferences.isTerminating(object);
    }

    long generation() {
        Long generation = object.getMetadata().getGeneration();
        return generation == null ? 0 : generation;
    }
}
