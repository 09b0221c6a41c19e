package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Validates what a Pod's status says about its devices (KEP-4680, KEP-5004). */
final class PodDeviceStatusValidation {
    private static final String CLAIM = "claim:";
    private static final int MAX_MESSAGE_LENGTH = 1024;

    private final Field extendedClaim;
    private final Map<String, Field> containers = new HashMap<>();

    private PodDeviceStatusValidation(Field pod) {
        extendedClaim = pod.get("status", "extendedResourceClaimStatus");
        for (String list : List.of("initContainers", "containers")) {
            pod.get("spec", list)
                    .items()
                    .forEach(each -> containers.put(each.get("name").text(), each));
        }
    }

    static void validate(Field pod) {
        var validation = new PodDeviceStatusValidation(pod);
        if (validation.extendedClaim.isSet()) {
            validation.validateExtendedClaim();
        }
        for (String list : List.of("containerStatuses", "initContainerStatuses")) {
            pod.get("status", list).items().forEach(validation::validateAllocated);
        }
        for (Field status : pod.get("status", "ephemeralContainerStatuses").items()) {
            status.get("allocatedResourcesStatus")
                    .forbidIfSet("must not be specified in container status");
        }
    }

    private void validateExtendedClaim() {
        extendedClaim.get("resourceClaimName").checkRequired(NameValidation::dnsSubdomain);
        Field mappings = extendedClaim.get("requestMappings");
        mappings.require("at least one request mapping is required");
        var seen = new HashSet<JsonNode>();
        for (Field mapping : mappings.items()) {
            validateMapping(mapping);
            if (!seen.add(mapping.value())) {
                Stream.of("containerName", "resourceName", "requestName")
                        .forEach(name -> mapping.get(name).duplicate());
            }
        }
    }

    private void validateMapping(Field mapping) {
        Field container = containers.get(mapping.get("containerName").text());
        Field resource = mapping.get("resourceName");
        if (container == null) {
            mapping.get("containerName")
                    .invalid(
                            "must match the name of an entry in spec.initContainers.name or"
                                    + " spec.containers.name");
        } else if (!container.get("resources", "requests").has(resource.text())) {
            resource.invalid(
                    "must match the extended resource name of an entry in"
                            + " spec.initContainers.resources.requests or"
                            + " spec.containers.resources.requests");
        }
        mapping.get("requestName")
                .reportedAt(extendedClaim.get("requestName"))
                .check(NameValidation::dnsLabel);
    }

    private void validateAllocated(Field status) {
        for (Field allocated : status.get("allocatedResourcesStatus").items()) {
            Field container = containers.get(status.get("name").text());
            if (container != null) {
                validateName(allocated.get("name"), container);
            }
            allocated.get("resources").requireUnique(device -> device.get("resourceID"));
            for (Field device : allocated.get("resources").items()) {
                device.get("health").requireOneOf("Healthy", "Unhealthy", "Unknown");
                Field message = device.get("message");
                message.requiredIf(
                        message.isSet() && message.isEmpty(), "must be non-empty if specified");
                message.limitLength(MAX_MESSAGE_LENGTH);
            }
        }
    }

    private void validateName(Field name, Field container) {
        if (name.text().startsWith(CLAIM)) {
            name.invalidIf(
                    claims(container).noneMatch(claim -> name.is(CLAIM + claim)),
                    "must match one of the container's resource claims as"
                            + " 'claim:<claimName>/<requestName>' when"
                            + " container.resources.claims[*].request is set or 'claim:<claimName>'"
                            + " when it is empty");
        } else {
            name.invalidIf(
                    !container.get("resources", "requests").has(name.text()),
                    "must match one of the container's resource requests");
        }
    }

    /** Returns the claims of a container, each with its request if it names one. */
    private Stream<String> claims(Field container) {
        return Stream.concat(
                container.get("resources", "claims").items().stream()
                        .map(claim ->
                                claim.get("name").text()
                                        + (claim.get("request").isEmpty()
                                                ? ""
                                                : "/" + claim.get("request").text())),
                extendedClaim.get("requestMappings").items().stream()
                        .filter(mapping ->
                                mapping.get("containerName").is(container.get("name").text()))
                        .filter(mapping ->
                                container
                                                .get("resources", "requests")
                                                .key(mapping.get("resourceName").text())
                                                .quantity()
                                                .signum()
                                        != 0)
                        .map(mapping ->
                                extendedClaim.get("resourceClaimName").text()
                                        + "/"
                                        + mapping.get("requestName").text()));
    }
}
