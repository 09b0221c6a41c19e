package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
    public void validate(Field pod, Field old) {
        PodSubresourceStrategies.reportNewErrors(pod, old);
        Field containers = pod.get("spec", LIST);
        for (Field before : old.get("spec", LIST).items()) {
            String name = before.get("name").text();
            var now =
                    containers.items().stream()
                            .filter(each -> each.get("name").is(name))
                            .findFirst();
            if (now.isEmpty()) {
                containers.forbidden(
                        "existing ephemeral containers \"%s\" may not be removed\n"
                                .formatted(name));
            } else if (now.get().differsFrom(before)) {
                containers.forbidden(
                        "existing ephemeral containers \"%s\" may not be changed\n"
                                .formatted(name));
            }
        }
    }
}
