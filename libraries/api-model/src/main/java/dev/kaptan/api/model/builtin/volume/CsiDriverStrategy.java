package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/** The strategy for CSIDrivers, based on upstream's registry/storage/csidriver. */
public final class CsiDriverStrategy implements KindStrategy {

    /** The minimum {@code expirationSeconds} of a token request. */
    private static final long MIN_TOKEN_EXPIRATION = 600;

    @Override
    public List<Cause> validateCreate(ObjectNode driver) {
        var errors = new FieldErrors();
        for (JsonNode mode : Json.at(driver, "spec", "volumeLifecycleModes")) {
            if (!List.of("Ephemeral", "Persistent").contains(mode.asString(""))) {
                errors.notSupported(
                        "spec.volumeLifecycleModes",
                        mode.asString(""),
                        List.of("Ephemeral", "Persistent"));
            }
        }
        validateTokenRequests(Json.objectsAt(driver, "spec", "tokenRequests"), errors);
        return errors.causes();
    }

    private static void validateTokenRequests(List<ObjectNode> requests, FieldErrors errors) {
        var audiences = new HashSet<String>();
        for (int i = 0; i < requests.size(); i++) {
            String path = "spec.tokenRequests[" + i + "]";
            String audience = Json.text(requests.get(i), "audience");
            if (!audiences.add(audience)) {
                errors.duplicate(path + ".audience", audience);
            }
            long seconds = requests.get(i).path("expirationSeconds").asLong(MIN_TOKEN_EXPIRATION);
            if (seconds > 1L << 32) {
                errors.invalid(
                        path + ".expirationSeconds",
                        seconds,
                        "may not specify a duration larger than 2^32 seconds");
            }
            if (seconds < MIN_TOKEN_EXPIRATION) {
                errors.invalid(
                        path + ".expirationSeconds",
                        seconds,
                        "may not specify a duration less than 10 minutes");
            }
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode driver, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(driver));
        for (String field : List.of("attachRequired", "volumeLifecycleModes")) {
            JsonNode value = Json.at(driver, "spec", field);
            if (!SemanticEquality.isEqual(value, Json.at(old, "spec", field))) {
                errors.immutable("spec." + field.replace("attach", "attached"), value);
            }
        }
        return errors.causes();
    }

    /** As upstream, a new driver has no generation. */
    @Override
    public void prepareForUpdate(ObjectNode driver, ObjectNode old) {
        KindStrategySupport.bumpGenerationIfChanged(driver, old);
    }
}
