package dev.kaptan.controller.statefulset;

import dev.kaptan.controller.ownership.PodEventMessages;

import io.fabric8.kubernetes.api.model.HasMetadata;

import org.jspecify.annotations.Nullable;

/** The messages of Events about StatefulSet Pods. */
final class StatefulSetEventMessages implements PodEventMessages {
    private static String text(String verb, HasMetadata owner, String pod) {
        return verb + " Pod " + pod + " in StatefulSet " + owner.getMetadata().getName();
    }

    static String updated(HasMetadata owner, String pod) {
        return text("update", owner, pod) + " successful";
    }

    @Override
    public String created(HasMetadata owner, String pod) {
        return text("create", owner, pod) + " successful";
    }

    @Override
    public String createFailed(HasMetadata owner, String pod, @Nullable String error) {
        return text("create", owner, pod) + " failed error: " + error;
    }

    @Override
    public String deleted(HasMetadata owner, String pod) {
        return text("delete", owner, pod) + " successful";
    }

    @Override
    public String deleteFailed(HasMetadata owner, String pod, @Nullable String error) {
        return text("delete", owner, pod) + " failed error: " + error;
    }
}
