package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.Lifecycle;
import dev.kaptan.api.model.kind.ObjectRules;
import dev.kaptan.api.model.kind.PartStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The subresources through which parts of a running Pod change that its object itself keeps. */
final class PodParts {

    private PodParts() {}

    static @Nullable PartStrategy of(String subresource) {
        return switch (subresource) {
            case "ephemeralcontainers" -> new EphemeralContainersPart();
            case "resize" -> new ResizePart();
            default -> null;
        };
    }

    /** What is wrong with the spec and was not before: a Pod may be older than a rule. */
    static List<Cause> newFaults(ObjectNode pod, ObjectNode old) {
        List<Cause> now = faults(pod);
        return now.isEmpty() ? now : ObjectRules.without(now, faults(old));
    }

    private static List<Cause> faults(ObjectNode pod) {
        var errors = new FieldErrors();
        PodSpecRules.validate(pod.path("spec"), "spec", errors);
        return errors.causes();
    }

    /** Puts everything back but what says which Pod is meant, in which version. */
    static void keepAll(ObjectNode pod, ObjectNode old) {
        var version = pod.path("metadata").path("resourceVersion").deepCopy();
        Lifecycle.keep(pod, old, "metadata");
        Lifecycle.keep(pod, old, "spec");
        Lifecycle.keep(pod, old, "status");
        if (version.isString() && pod.get("metadata") instanceof ObjectNode metadata) {
            metadata.set("resourceVersion", version);
        }
    }
}
