package dev.kaptan.scheduler.api;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

/** Extracts the message from a {@code Status} body, falling back to the raw body. */
final class StatusMessageExtractor {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private StatusMessageExtractor() {}

    static String of(String body) {
        try {
            @Nullable String message = JSON.unmarshal(body, Status.class).getMessage();
            return message == null ? body : message;
        } catch (RuntimeException noStatus) {
            return body;
        }
    }
}
