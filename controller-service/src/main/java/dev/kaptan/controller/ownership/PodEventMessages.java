package dev.kaptan.controller.ownership;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

/**
 * The messages of Events about an owner's Pods. They match upstream's, because tools search for
 * them.
 */
public interface PodEventMessages {
    /** Upstream's messages for all kinds except StatefulSets. */
    PodEventMessages DEFAULT = new PodEventMessages() {};

    default String created(HasMetadata owner, String pod) {
        return "Created pod: " + pod;
    }

    default String createFailed(HasMetadata owner, String pod, @Nullable String error) {
        return "Error creating: " + error;
    }

    default String deleted(HasMetadata owner, String pod) {
        return "Deleted pod: " + pod;
    }

    default String deleteFailed(HasMetadata owner, String pod, @Nullable String error) {
        return "Error deleting: " + error;
    }
}
