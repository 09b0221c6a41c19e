package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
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

    /** The names of the device requests, and of their subrequests as {@code request/subrequest}. */
    private final Set<String> names = new HashSet<>();

    private ResourceClaimValidation() {}

    static void validate(Field claimSpec) {
        new ResourceClaimValidation().validateDevices(claimSpec.get("devices"));
    }

    private void validateDevices(Field devices) {
        Stream.of("requests", "constraints", "config")
                .forEach(list -> devices.get(list).limitItems(MAX_ITEMS));
        devices.get("requests").items().forEach(this::validateRequest);
        for (Field constraint : devices.get("constraints").items()) {
            validateRequestReferences(constraint.get("requests"));
            Field match = constraint.get("matchAttribute");
            Field distinct = constraint.get("distinctAttribute");
            DeviceNames.validateFullyQualified(match);
            DeviceNames.validateFullyQualified(distinct);
            constraint.requiredIf(
                    !match.isSet() && !distinct.isSet(),
                    "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but"
                            + " multiple fields are set");
        }
        devices.get("config")
                .items()
                .forEach(config -> validateRequestReferences(config.get("requests")));
    }

    private void validateRequest(Field request) {
        if (!names.add(request.get("name").text())) {
            request.duplicate();
        }
        Field alternatives = request.get("firstAvailable");
        alternatives.limitItems(MAX_ALTERNATIVES);
        String one = "exactly one of `exactly` or `firstAvailable` is required";
        if (!request.has("exactly")) {
            request.requiredIf(alternatives.isEmpty(), one);
        } else if (alternatives.isEmpty()) {
            validateCount(request.get("exactly"));
        } else {
            request.invalidValue("null", one + ", but multiple fields are set");
        }
        for (Field alternative : alternatives.items()) {
            Field name = alternative.get("name").or("");
            if (!names.add(request.get("name").text() + "/" + name.text())) {
                alternative.duplicate();
            }
            validateCount(alternative);
        }
    }

    private static void validateCount(Field request) {
        request.get("selectors").limitItems(MAX_ITEMS);
        request.get("tolerations").limitItems(MAX_TOLERATIONS);
        request.get("tolerations").items().forEach(ResourceClaimValidation::validateToleration);
        Field count = request.get("count");
        if (request.get("allocationMode").is("All")) {
            count.invalidIf(
                    count.number() != 0, "must not be specified when allocationMode is 'All'");
        } else {
            count.invalidIf(count.number() < 0, "must be greater than zero");
        }
    }

    private void validateRequestReferences(Field requests) {
        var seen = new HashSet<String>();
        for (Field name : requests.items()) {
            name.invalidIf(!names.contains(name.text()), UNKNOWN_REQUEST);
            name.requireNew(seen);
        }
    }

    static void validateToleration(Field toleration) {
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
