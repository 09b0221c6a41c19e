package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;
import dev.kaptan.helpers.GoStrings;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Validates the requests, limits and resource claims of containers and Pods as upstream does. */
final class ResourceRequirementsValidation {
    private static final List<String> LISTS = List.of("limits", "requests");

    private ResourceRequirementsValidation() {}

    /** Validates all resources of a Pod spec. */
    static void validate(Field spec) {
        Set<String> claims = validatePodClaims(spec.get("resourceClaims"));
        for (Field container : Containers.of(spec)) {
            validateRequirements(container.get("resources"), ResourceNames::containerResource);
            validateClaimReferences(container.get("resources", "claims"), claims);
        }
        validateOverhead(spec.get("overhead"));
        if (spec.get("resources").isSet()) {
            validatePodLevel(spec);
        }
    }

    static void validateOverhead(Field overhead) {
        if (overhead.isSet()) {
            validateRequirements(
                    overhead.with(Json.object().set("limits", overhead.value())),
                    ResourceNames::containerResource);
        }
    }

    private static void validateRequirements(
            Field resources, Function<String, List<String>> nameRule) {
        if (resources.isEmpty()) {
            return;
        }
        var names = new HashSet<String>();
        for (String list : LISTS) {
            Field amounts = resources.get(list);
            ResourceNames.validateList(amounts, nameRule);
            amounts.keys().stream()
                    .filter(ResourceNames::isHugePages)
                    .forEach(name -> validatePageCount(name, amounts.key(name)));
            names.addAll(amounts.keys());
        }
        resources.get("requests").keys().forEach(name -> validateRequest(resources, name));
        if (names.stream().anyMatch(ResourceNames::isHugePages)
                && !names.contains("cpu")
                && !names.contains("memory")) {
            resources.forbidden("HugePages require cpu or memory");
        }
    }

    private static void validatePageCount(String name, Field amount) {
        boolean isMultiple;
        try {
            Quantity size = Quantity.parse(name.substring(name.indexOf('-') + 1));
            isMultiple =
                    size.signum() > 0
                            && size.isWhole()
                            && amount.quantity().amount().remainder(size.amount()).signum() == 0;
        } catch (IllegalArgumentException notASize) {
            isMultiple = false;
        }
        amount.invalidIf(
                !isMultiple, amount.text() + " is not positive integer multiple of " + name);
    }

    private static void validateRequest(Field resources, String name) {
        Field request = resources.get("requests").key(name).reportedAt(resources.get("requests"));
        Field limit = resources.get("limits").key(name);
        int order = request.quantity().compareTo(limit.quantity());
        if (ResourceNames.isOvercommittable(name)) {
            request.invalidIf(
                    limit.isSet() && order > 0,
                    "must be less than or equal to %s limit of %s".formatted(name, limit.text()));
        } else if (limit.isSet()) {
            request.invalidIf(
                    order != 0, "must be equal to %s limit of %s".formatted(name, limit.text()));
        } else {
            resources.get("limits").required("Limit must be set for non overcommitable resources");
        }
    }

    private static Set<String> validatePodClaims(Field claims) {
        claims.requireUnique(claim -> claim.get("name"));
        var names = new HashSet<String>();
        for (Field claim : claims.items()) {
            names.add(claim.get("name").text());
            claim.get("name").checkRequired(NameValidation::dnsLabel);
            Field existing = claim.get("resourceClaimName");
            Field template = claim.get("resourceClaimTemplateName");
            claim.invalidIf(
                    existing.isSet() && template.isSet(),
                    "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be"
                            + " specified");
            claim.invalidIf(
                    !existing.isSet() && !template.isSet(),
                    "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
            existing.checkIfSet(NameValidation::dnsSubdomain);
            template.checkIfSet(NameValidation::dnsSubdomain);
        }
        return names;
    }

    /** A container uses either a whole claim or distinct requests of it. */
    private static void validateClaimReferences(Field references, Set<String> claims) {
        var used = new HashMap<String, Set<String>>();
        for (Field reference : references.items()) {
            String name = reference.get("name").text();
            String request = reference.get("request").text();
            reference.get("request").checkIfSet(NameValidation::dnsLabel);
            Set<String> requests = used.computeIfAbsent(name, first -> new HashSet<>());
            if (name.isEmpty()) {
                reference.required("");
            } else if (!claims.contains(name)) {
                reference
                        .get("name")
                        .reportedAt(reference)
                        .notFound(
                                "must be one of the names in pod.spec.resourceClaims"
                                        + (claims.isEmpty()
                                                ? " which is empty"
                                                : ": " + String.join(", ", new TreeSet<>(claims))));
            } else if (requests.contains("")
                    || request.isEmpty() && !requests.isEmpty()
                    || !requests.add(request)) {
                reference.duplicate(
                        GoStrings.quote(request.isEmpty() ? name : name + "/" + request), "");
            }
        }
    }

    /** Pod-level resources (KEP-2837) cover those of the containers. */
    private static void validatePodLevel(Field spec) {
        Field resources = spec.get("resources");
        if (Containers.isWindows(spec)) {
            resources.forbidden("may not be set for a windows pod");
            return;
        }
        resources.get("claims").forbidIfSet("claims may not be set for Resources at pod-level");
        validateRequirements(resources, ResourceNames::anyResource);
        for (String list : LISTS) {
            for (String name : resources.get(list).keys()) {
                if (!PodLevelResources.isSupported(name)
                        && ResourceNames.anyResource(name).isEmpty()) {
                    resources
                            .get(list)
                            .key(name)
                            .notSupported(
                                    GoStrings.quote(name), List.of("cpu", "hugepages-", "memory"));
                }
            }
        }
        requireCovered(spec, "requests", name -> true);
        requireCovered(spec, "limits", ResourceNames::isHugePages);
        List<Field> containers = spec.get("containers").items();
        for (String name : resources.get("limits").keys()) {
            Field podLimit = resources.get("limits").key(name);
            for (int i = 0; i < containers.size(); i++) {
                Field limit = containers.get(i).get("resources", "limits").key(name);
                limit.reportedAt(
                                "%s.containers[%d][%s].limits".formatted(resources.path(), i, name))
                        .invalidIf(
                                limit.isSet()
                                        && limit.quantity().compareTo(podLimit.quantity()) > 0,
                                "must be less than or equal to pod limits of " + podLimit.text());
            }
        }
    }

    private static void requireCovered(Field spec, String list, Predicate<String> resources) {
        EffectivePodResources.ofContainers(spec.value(), list)
                .filter(resources)
                .values()
                .forEach((name, sum) -> {
                    Field amount = spec.get("resources", list).key(name);
                    amount.invalidIf(
                            amount.isSet() && amount.quantity().compareTo(sum) < 0,
                            "must be greater than or equal to aggregate container %s of %s"
                                    .formatted(list, sum));
                });
    }
}
