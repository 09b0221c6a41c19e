package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Defaults, prepares and validates updates of a Pod's status as upstream does. */
final class PodStatusRules {
    private static final List<String> KINDS =
            List.of("container", "initContainer", "ephemeralContainer");

    private static final long MAX_UID = 0xFFFF_FFFFL;

    private PodStatusRules() {}

    /** Keeps {@code podIP} and {@code podIPs} equal. The older field wins. */
    static void applyDefaults(ObjectNode status) {
        String address = Json.text(status, "podIP");
        String first = Json.text(status.path("podIPs").path(0), "ip");
        if (!address.isEmpty() && !address.equals(first)) {
            status.putArray("podIPs").addObject().put("ip", address);
        } else if (!first.isEmpty()) {
            status.put("podIP", first);
        }
    }

    /** Keeps the fields that a client may not know of. */
    static void preserve(ObjectNode status, JsonNode old) {
        keepIfUnset(status, old, "qosClass");
        keepIfUnset(status, old, "observedGeneration");
        var before = new HashMap<JsonNode, JsonNode>();
        old.path("conditions")
                .forEach(condition -> before.putIfAbsent(condition.path("type"), condition));
        for (ObjectNode condition : Json.objectsAt(status, "conditions")) {
            keepIfUnset(
                    condition,
                    before.getOrDefault(condition.path("type"), condition),
                    "observedGeneration");
        }
    }

    /** Keeps what the controller and the scheduler have recorded of the Pod's claims. */
    static void preserveClaims(ObjectNode status, JsonNode old) {
        keepIfUnset(status, old, "resourceClaimStatuses");
        keepIfUnset(status, old, "extendedResourceClaimStatus");
    }

    private static void keepIfUnset(ObjectNode object, JsonNode old, String field) {
        if (old.has(field)) {
            object.putIfAbsent(field, old.get(field));
        }
    }

    static void validate(Field pod, Field old) {
        Field status = pod.get("status");
        PodAnnotations.validateUpdate(
                pod.get("metadata", "annotations"), old.get("metadata", "annotations"));
        for (Field condition : status.get("conditions").items()) {
            condition
                    .get("observedGeneration")
                    .requireBetween(0, Long.MAX_VALUE, "must be a non-negative integer");
            condition
                    .get("type")
                    .reportedAt(condition.get("Type"))
                    .check(NameValidation::qualifiedName);
        }
        status.get("nominatedNodeName").checkIfSet(NameValidation::dnsSubdomain);
        status.get("observedGeneration")
                .requireBetween(0, Long.MAX_VALUE, "must be a non-negative integer");
        status.get("qosClass").requireUnchanged(old.get("status", "qosClass"));
        validateAddresses(status);
        validateClaims(status.get("resourceClaimStatuses"), pod.get("spec", "resourceClaims"));
        KINDS.forEach(kind -> validateContainers(status.get(kind + "Statuses"), old, kind));
        PodDeviceStatusValidation.validate(pod);
    }

    static List<String> warnings(ObjectNode pod) {
        Field status = Field.of(pod).get("status");
        return IpFields.addressWarnings(
                        Stream.of("podIPs", "hostIPs")
                                .flatMap(list -> status.get(list).items().stream())
                                .map(entry -> entry.get("ip")))
                .toList();
    }

    private static void validateAddresses(Field status) {
        for (Field list : List.of(status.get("podIPs"), status.get("hostIPs"))) {
            list.items()
                    .forEach(entry -> entry.get("ip").reportedAt(entry).check(IpFields::address));
            IpFields.requireDistinctFamilies(
                    list,
                    list.items().stream().map(entry -> entry.get("ip").text()).toList(),
                    "IP");
        }
        Field first = status.get("hostIPs").item(0).get("ip");
        first.invalidIf(
                first.isSet() && !status.get("hostIP").is(first.text()),
                "must be equal to `hostIP`");
    }

    private static void validateClaims(Field statuses, Field claims) {
        statuses.requireUnique(status -> status.get("name"));
        Set<String> names =
                claims.items().stream()
                        .map(claim -> claim.get("name").text())
                        .collect(Collectors.toSet());
        for (Field status : statuses.items()) {
            Field name = status.get("name");
            name.invalidIf(
                    !names.contains(name.text()),
                    "must match the name of an entry in `spec.resourceClaims`");
            status.get("resourceClaimName").checkIfSet(NameValidation::dnsSubdomain);
        }
    }

    private static void validateContainers(Field statuses, Field old, String kind) {
        Set<String> finished = finishedContainers(old, kind);
        for (Field status : statuses.items()) {
            if (finished.contains(status.get("name").text())
                    && !status.get("state", "terminated").isSet()) {
                status.get("state").forbidden("may not be transitioned to non-terminated state");
            }
            Field user = status.get("user", "linux");
            if (Containers.isWindows(old.get("spec"))) {
                user.forbidIfSet("cannot be set for a windows pod");
            }
            user.get("uid").requireBetween(0, MAX_UID);
            Stream.concat(
                            Stream.of(user.get("gid")),
                            user.get("supplementalGroups").items().stream())
                    .forEach(id -> id.requireBetween(0, Integer.MAX_VALUE));
        }
    }

    /** Returns the names of the containers that have terminated and will not be restarted. */
    private static Set<String> finishedContainers(Field pod, String kind) {
        boolean isEphemeral = kind.equals("ephemeralContainer");
        String policy = isEphemeral ? "Never" : pod.get("spec", "restartPolicy").text();
        var finished = new HashSet<String>();
        for (Field status :
                policy.equals("Always")
                        ? List.<Field>of()
                        : pod.get("status", kind + "Statuses").items()) {
            Field ended = status.get("state", "terminated");
            if (ended.isSet()
                    && pod.get("spec", kind + "s").items().stream()
                            .filter(each -> !each.get("name").differsFrom(status.get("name")))
                            .noneMatch(each ->
                                    ContainerRestartRules.restartsAfter(
                                            each.value(),
                                            policy,
                                            (int) ended.get("exitCode").number()))) {
                finished.add(status.get("name").text());
            }
        }
        return !isEphemeral
                        && !finished.isEmpty()
                        && ContainerRestartRules.mayRestartAll(pod.get("spec").value())
                ? Set.of()
                : finished;
    }
}
