package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the spec of a ResourceClaim as upstream does, without compiling its CEL expressions.
 */
final class ResourceClaimValidation {
    static final String UNKNOWN_REQUEST =
            "must be the name of a request in the claim or the name of a request and a subrequest"
                    + " separated by '/'";

    /** Upstream's limit on the length of lists in a ResourceClaim's spec. */
    private static final int MAX_ITEMS = 32;

    private static final int MAX_ALTERNATIVES = 8;
    private static final int MAX_TOLERATIONS = 16;

    private final FieldErrors errors = new FieldErrors();

    /** The names of the device requests, and of their subrequests as {@code request/subrequest}. */
    private final Set<String> names = new HashSet<>();

    private ResourceClaimValidation() {}

    static List<Cause> validate(JsonNode claimSpec, String path) {
        var rules = new ResourceClaimValidation();
        rules.validateDevices(claimSpec.path("devices"), path + ".devices");
        return rules.errors.causes();
    }

    private void validateMaxItems(int max, JsonNode holder, String list, String path) {
        int size = holder.path(list).size();
        if (size > max) {
            errors.tooMany(path + "." + list, size, max);
        }
    }

    private void validateDevices(JsonNode devices, String path) {
        validateMaxItems(MAX_ITEMS, devices, "requests", path);
        validateMaxItems(MAX_ITEMS, devices, "constraints", path);
        validateMaxItems(MAX_ITEMS, devices, "config", path);
        List<ObjectNode> requests = Json.objectsAt(devices, "requests");
        for (int i = 0; i < requests.size(); i++) {
            validateRequest(requests.get(i), path + ".requests[" + i + "]");
        }
        List<ObjectNode> constraints = Json.objectsAt(devices, "constraints");
        for (int i = 0; i < constraints.size(); i++) {
            ObjectNode constraint = constraints.get(i);
            String place = path + ".constraints[" + i + "]";
            validateRequestReferences(constraint.path("requests"), place + ".requests");
            Stream.of("matchAttribute", "distinctAttribute")
                    .forEach(name ->
                            new Field(constraint, place, errors)
                                    .get(name)
                                    .checkIfSet(DeviceNames::fullyQualified));
            if (!constraint.has("matchAttribute") && !constraint.has("distinctAttribute")) {
                errors.required(place + ".matchAttribute");
            }
        }
        List<ObjectNode> configurations = Json.objectsAt(devices, "config");
        for (int i = 0; i < configurations.size(); i++) {
            validateRequestReferences(
                    configurations.get(i).path("requests"), path + ".config[" + i + "].requests");
        }
    }

    private void validateRequest(ObjectNode request, String path) {
        String name = Json.text(request, "name");
        validateUniqueName(name, name, path);
        validateMaxItems(MAX_ALTERNATIVES, request, "firstAvailable", path);
        List<ObjectNode> alternatives = Json.objectsAt(request, "firstAvailable");
        boolean exactly = request.has("exactly");
        String one = "exactly one of `exactly` or `firstAvailable` is required";
        if (exactly && !alternatives.isEmpty()) {
            errors.invalidValue(path, "null", one + ", but multiple fields are set");
        } else if (exactly) {
            validateCount(request.path("exactly"), path + ".exactly");
        } else if (alternatives.isEmpty()) {
            errors.required(path, one);
        }
        for (int i = 0; i < alternatives.size(); i++) {
            String place = path + ".firstAvailable[" + i + "]";
            String alternative = Json.text(alternatives.get(i), "name");
            validateUniqueName(name + "/" + alternative, alternative, place);
            validateCount(alternatives.get(i), place);
        }
    }

    private void validateUniqueName(String wholeName, String name, String path) {
        if (!names.add(wholeName)) {
            errors.duplicate(path + ".name", name);
        }
    }

    private void validateCount(JsonNode request, String path) {
        validateMaxItems(MAX_ITEMS, request, "selectors", path);
        validateMaxItems(MAX_TOLERATIONS, request, "tolerations", path);
        new Field(request, path, errors)
                .get("tolerations")
                .items()
                .forEach(ResourceClaimValidation::validateToleration);
        long count = request.path("count").asLong(0);
        boolean all = request.path("allocationMode").asString("").equals("All");
        if (all && count != 0) {
            errors.invalid(
                    path + ".count", count, "must not be specified when allocationMode is 'All'");
        } else if (count < 0) {
            errors.invalid(path + ".count", count, "must be greater than zero");
        }
    }

    private void validateRequestReferences(JsonNode requests, String path) {
        var seen = new HashSet<String>();
        for (int i = 0; i < requests.size(); i++) {
            String name = requests.get(i).asString("");
            if (!names.contains(name)) {
                errors.invalid(path + "[" + i + "]", name, UNKNOWN_REQUEST);
            }
            if (!seen.add(name)) {
                errors.duplicate(path + "[" + i + "]", name);
            }
        }
    }

    private static void validateToleration(Field toleration) {
        toleration.get("key").checkIfSet(NameValidation::qualifiedName);
        toleration.get("operator").requireOneOf("Equal", "Exists");
        toleration.get("effect").checkOneOf("NoExecute", "NoSchedule", "None");
        Field value = toleration.get("value");
        value.check(NameValidation::labelValue);
        value.invalidIf(
                value.isSet() && toleration.get("operator").is("Exists"),
                "must be empty for operator `Exists`");
    }
}
