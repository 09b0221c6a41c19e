package dev.kaptan.client.event;

import io.fabric8.kubernetes.api.model.ObjectReference;

import java.util.Objects;

/**
 * A user-facing event about an object.
 *
 * @param source the reporting component, such as {@code kubelet}
 * @param regarding the object
 * @param type of the event
 * @param reason one CamelCase word, such as {@code SuccessfulCreate}
 * @param message a sentence
 */
record EventContent(
        String source, ObjectReference regarding, EventType type, String reason, String message) {
    private static final int MAX_MESSAGE_LENGTH = 1024;

    EventContent {
        Objects.requireNonNull(regarding, "regarding");
        Objects.requireNonNull(reason, "reason");
        message =
                message.length() <= MAX_MESSAGE_LENGTH
                        ? message
                        : message.substring(0, MAX_MESSAGE_LENGTH - 3) + "...";
    }

    /**
     * Returns the aggregate of events that differ only in their message, carrying the latest
     * message.
     */
    EventContent combined() {
        return new EventContent(
                source, regarding, type, reason, "(combined from similar events): " + message);
    }
}
