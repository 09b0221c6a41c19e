package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** Provides the strategies of Pod subresources, and the steps that they share. */
final class PodSubresourceStrategies {

    private PodSubresourceStrategies() {}

    static @Nullable SubresourceStrategy of(String subresource, KubernetesRelease release) {
        return switch (subresource) {
            case "ephemeralcontainers" -> new EphemeralContainersStrategy();
            case "resize" -> new PodResizeStrategy(release);
            default -> null;
        };
    }

    /**
     * Reports the spec errors that the old Pod did not have. Existing errors are tolerated, because
     * the Pod may predate a validation rule.
     */
    static void reportNewErrors(Field pod, Field old) {
        Field now = pod.detached();
        PodCreateValidation.validateAnyWrite(now);
        if (now.hasErrors()) {
            Field before = old.detached();
            PodCreateValidation.validateAnyWrite(before);
            pod.addAll(ObjectValidation.without(now.causes(), before.causes()));
        }
    }

    /**
     * Restores the old Pod's metadata, spec and status, keeping the request's resourceVersion and
     * managed fields.
     */
    static void resetToOld(ObjectNode pod, ObjectNode old) {
        var requested =
                Json.ensureObject(pod, "metadata").retain("resourceVersion", "managedFields");
        KindStrategySupport.restoreField(pod, old, "metadata");
        KindStrategySupport.restoreField(pod, old, "spec");
        KindStrategySupport.restoreField(pod, old, "status");
        Json.ensureObject(pod, "metadata").setAll(requested);
    }
}
