package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates new Pods as upstream does. */
final class PodCreateValidation {

    private PodCreateValidation() {}

    static List<Cause> validateCreate(ObjectNode pod) {
        var errors = new FieldErrors();
        PodSpecValidation.validate(pod.path("spec"), "spec", errors);
        validateImages(pod, errors);
        if (!Json.at(pod, "spec", "ephemeralContainers").isEmpty()) {
            errors.forbidden("spec.ephemeralContainers", "cannot be set on create");
        }
        boolean gated = !Json.at(pod, "spec", "schedulingGates").isEmpty();
        if (gated && !Json.text(pod, "spec", "nodeName").isEmpty()) {
            errors.forbidden(
                    "spec.nodeName", "cannot be set until all schedulingGates have been cleared");
        }
        return errors.causes();
    }

    /** Rejects image names with surrounding whitespace, which only Pod templates may have. */
    private static void validateImages(ObjectNode pod, FieldErrors errors) {
        for (String list : List.of("containers", "initContainers")) {
            List<ObjectNode> containers = Json.objectsAt(pod, "spec", list);
            for (int i = 0; i < containers.size(); i++) {
                String image = containers.get(i).path("image").asString("");
                if (!image.strip().equals(image)) {
                    errors.invalid(
                            "spec.%s[%d].image".formatted(list, i),
                            image,
                            "must not have leading or trailing whitespace");
                }
            }
        }
    }
}
