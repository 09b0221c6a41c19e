package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Rejects the values that a disabled feature adds to the fields of an enabled one. A feature that
 * the stored object already uses is accepted.
 */
public final class DisabledValues {
    private DisabledValues() {}

    public static List<Cause> causes(
            KubernetesRelease release, ObjectNode object, @Nullable ObjectNode old) {
        if (release.enables(FeatureGate.RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS)) {
            return List.of();
        }
        var causes = restartsOfAll(object);
        return causes.isEmpty() || old == null || restartsOfAll(old).isEmpty() ? causes : List.of();
    }

    private static List<Cause> restartsOfAll(ObjectNode object) {
        var root = Field.of(object);
        for (var owner :
                List.of(
                        root,
                        root.get("template"),
                        root.get("spec", "template"),
                        root.get("spec", "jobTemplate", "spec", "template"))) {
            owner.get("spec", "containers").items().forEach(DisabledValues::requireOwnRestart);
            for (var init : owner.get("spec", "initContainers").items()) {
                var rules = init.get("restartPolicyRules");
                if (init.get("restartPolicy").is("Always")) {
                    rules.forbiddenIf(
                            !rules.isEmpty(),
                            "restartPolicyRules are not allowed for init containers with restart"
                                    + " policy Always");
                } else {
                    requireOwnRestart(init);
                }
            }
        }
        return root.causes();
    }

    private static void requireOwnRestart(Field container) {
        container
                .get("restartPolicyRules")
                .items()
                .forEach(rule -> rule.get("action").requireOneOf("Restart"));
    }
}
