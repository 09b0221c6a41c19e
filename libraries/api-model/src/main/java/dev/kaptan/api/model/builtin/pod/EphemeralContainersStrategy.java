package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for {@code pods/ephemeralcontainers}. Containers can be added to a running Pod, but
 * not changed or removed.
 */
final class EphemeralContainersStrategy implements SubresourceStrategy {

    private static final String LIST = "ephemeralContainers";

    @Override
    public void prepare(ObjectNode pod, ObjectNode old) {
        JsonNode containers = Json.at(pod, "spec", LIST).deepCopy();
        PodSubresourceStrategies.resetToOld(pod, old);
        ObjectNode spec = Json.ensureObject(pod, "spec");
        spec.remove(LIST);
        if (!containers.isEmpty()) {
            spec.set(LIST, containers);
        }
        KindStrategySupport.bumpGenerationIfChanged(pod, old);
    }

    @Override
    public List<Cause> validate(ObjectNode pod, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(PodSubresourceStrategies.newErrors(pod, old));
        List<ObjectNode> containers = Json.objectsAt(pod, "spec", LIST);
        for (ObjectNode before : Json.objectsAt(old, "spec", LIST)) {
            String name = Json.text(before, "name");
            var now =
                    containers.stream()
                            .filter(container -> Json.text(container, "name").equals(name))
                            .findFirst();
            if (now.isEmpty()) {
                errors.forbidden(
                        "spec." + LIST,
                        "existing ephemeral containers \"%s\" may not be removed\n"
                                .formatted(name));
            } else if (!SemanticEquality.isEqual(now.get(), before)) {
                errors.forbidden(
                        "spec." + LIST,
                        "existing ephemeral containers \"%s\" may not be changed\n"
                                .formatted(name));
            }
        }
        return errors.causes();
    }
}
