package dev.kaptan.controller.statefulset;

import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.controller.ownership.PodEventMessages;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

/** The messages of Events about StatefulSet Pods. */
final class StatefulSetEventMessages implements PodEventMessages {
    private final ServerRelease release;

    StatefulSetEventMessages(ServerRelease release) {
        this.release = release;
    }

    /** Returns a message as the release words it. */
    String worded(String message) {
        return ReleaseMessages.of(release.get(), message);
    }

    private String text(String verb, HasMetadata owner, String pod) {
        return worded(verb + " Pod " + pod + " in StatefulSet " + owner.getMetadata().getName());
    }

    String updated(HasMetadata owner, String pod) {
        return text("Update", owner, pod) + " successful";
    }

    @Override
    public String created(HasMetadata owner, String pod) {
        return text("Create", owner, pod) + " successful";
    }

    @Override
    public String createFailed(HasMetadata owner, String pod, @Nullable String error) {
        return text("Create", owner, pod) + " failed error: " + error;
    }

    @Override
    public String deleted(HasMetadata owner, String pod) {
        return text("Delete", owner, pod) + " successful";
    }

    @Override
    public String deleteFailed(HasMetadata owner, String pod, @Nullable String error) {
        return text("Delete", owner, pod) + " failed error: " + error;
    }
}
