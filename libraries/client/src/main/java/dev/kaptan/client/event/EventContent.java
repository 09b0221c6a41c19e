package dev.kaptan.client.event;

import dev.kaptan.plugin.controller.EventType;

import io.fabric8.kubernetes.api.model.ObjectReference;

import java.util.Objects;

/**
 * A user-facing event about an object.
 *
 * @param source the reporting component, such as {@code kubelet}
 * @param regarding the object that the event is about
 * @param type Normal or Warning
 * @param reason one CamelCase word, such as {@code SuccessfulCreate}
 * @param message a human-readable description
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

    /** Returns a copy whose message marks it as an aggregate of similar events. */
    EventContent combined() {
        return new EventContent(
                source, regarding, type, reason, "(combined from similar events): " + message);
    }
}
