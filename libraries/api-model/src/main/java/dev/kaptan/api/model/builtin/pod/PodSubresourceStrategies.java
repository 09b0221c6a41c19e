package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.StrategySteps;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The subresources through which parts of a running Pod change that its object itself keeps. */
final class PodSubresourceStrategies {

    private PodSubresourceStrategies() {}

    static @Nullable SubresourceStrategy of(String subresource) {
        return switch (subresource) {
            case "ephemeralcontainers" -> new EphemeralContainersStrategy();
            case "resize" -> new PodResizeStrategy();
            default -> null;
        };
    }

    /** What is wrong with the spec and was not before: a Pod may be older than a rule. */
    static List<Cause> newFaults(ObjectNode pod, ObjectNode old) {
        List<Cause> now = faults(pod);
        return now.isEmpty() ? now : ObjectValidation.without(now, faults(old));
    }

    private static List<Cause> faults(ObjectNode pod) {
        var errors = new FieldErrors();
        PodSpecValidation.validate(pod.path("spec"), "spec", errors);
        return errors.causes();
    }

    /** Puts everything back but what says which Pod is meant, in which version. */
    static void keepAll(ObjectNode pod, ObjectNode old) {
        var version = pod.path("metadata").path("resourceVersion").deepCopy();
        StrategySteps.keep(pod, old, "metadata");
        StrategySteps.keep(pod, old, "spec");
        StrategySteps.keep(pod, old, "status");
        if (version.isString() && pod.get("metadata") instanceof ObjectNode metadata) {
            metadata.set("resourceVersion", version);
        }
    }
}
