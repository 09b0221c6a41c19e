package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What upstream asks of autoscalers of every version. */
final class HpaValidation {

    private HpaValidation() {}

    static List<Cause> validate(ObjectNode autoscaler) {
        var errors = new FieldErrors();
        JsonNode spec = autoscaler.path("spec");
        long fewest = spec.path("minReplicas").asLong(1);
        long most = spec.path("maxReplicas").asLong(0);
        if (fewest < 1) {
            errors.invalid("spec.minReplicas", fewest, "must be greater than or equal to 1");
        }
        if (most < 1) {
            errors.invalid("spec.maxReplicas", most, "must be greater than 0");
        }
        if (most < fewest) {
            errors.invalid(
                    "spec.maxReplicas", most, "must be greater than or equal to `minReplicas`");
        }
        ObjectReferenceValidation.named(spec.path("scaleTargetRef"), "spec.scaleTargetRef", errors);
        version(spec.path("scaleTargetRef"), errors);
        HpaMetricValidation.validate(spec, errors);
        HpaBehaviorValidation.validate(spec.path("behavior"), errors);
        return errors.causes();
    }

    /** Of what has a scale, only ReplicationControllers are in the core group. */
    private static void version(JsonNode target, FieldErrors errors) {
        String path = "spec.scaleTargetRef.apiVersion";
        String version = target.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        if (slash != version.lastIndexOf('/')) {
            errors.invalid(path, version, "unexpected GroupVersion string: " + version);
        } else if (slash <= 0
                && !target.path("kind").asString("").equals("ReplicationController")) {
            errors.invalid(path, version, "apiVersion must specify API group");
        }
    }
}
