package dev.kaptan.controller.ownership;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

/** The texts of Events about the Pods of an owner, which tools of upstream's users search for. */
public interface PodEventMessages {
    /** Upstream's for all kinds but StatefulSets. */
    PodEventMessages USUAL = new PodEventMessages() {};

    /** A Pod was made. */
    default String created(HasMetadata owner, String pod) {
        return "Created pod: " + pod;
    }

    /** A Pod was not made. */
    default String notCreated(HasMetadata owner, String pod, @Nullable String error) {
        return "Error creating: " + error;
    }

    /** A Pod was deleted. */
    default String deleted(HasMetadata owner, String pod) {
        return "Deleted pod: " + pod;
    }

    /** A Pod was not deleted. */
    default String notDeleted(HasMetadata owner, String pod, @Nullable String error) {
        return "Error deleting: " + error;
    }
}
