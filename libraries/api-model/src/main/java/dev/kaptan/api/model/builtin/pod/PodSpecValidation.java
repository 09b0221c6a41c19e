package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the spec of a Pod or Pod template as upstream does. */
final class PodSpecValidation {

    private static final List<String> LISTS =
            List.of("containers", "initContainers", "ephemeralContainers");

    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final long MAX_DEADLINE_SECONDS = Integer.MAX_VALUE;

    private final JsonNode spec;
    private final String path;
    private final FieldErrors errors;

    private PodSpecValidation(JsonNode spec, String path, FieldErrors errors) {
        this.spec = spec;
        this.path = path;
        this.errors = errors;
    }

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        var rules = new PodSpecValidation(spec, path, errors);
        rules.validateContainers(PodVolumeValidation.validate(spec, path + ".volumes", errors));
        rules.validateNames();
        PodDnsValidation.validate(spec, path, errors);
        HostnameOverrideValidation.validate(spec, path, errors);
        EnvFileValidation.validate(spec, path, errors);
        rules.validateDeadline();
        rules.validateReferences();
        SysctlValidation.validate(spec, path, errors);
        var field = new Field(spec, path, errors);
        SecurityContextValidation.validate(field);
        OperatingSystemValidation.validate(field);
        ResourceRequirementsValidation.validate(field);
        PodSchedulingValidation.validate(spec, path, errors);
    }

    private void validateContainers(Map<String, JsonNode> volumes) {
        if (spec.path("containers").isEmpty()) {
            errors.required(path + ".containers");
        }
        long grace = spec.path("terminationGracePeriodSeconds").asLong(DEFAULT_GRACE_SECONDS);
        boolean hostNetwork = spec.path("hostNetwork").asBoolean(false);

        Set<String> names = new HashSet<>();
        Set<String> hostPorts = new HashSet<>();
        for (String list : LISTS) {
            List<ObjectNode> containers = Json.objectsAt(spec, list);
            for (int i = 0; i < containers.size(); i++) {
                String place = "%s.%s[%d]".formatted(path, list, i);
                var rules = new ContainerValidation(containers.get(i), place, errors);
                rules.validate(names, volumes, Json.text(spec, "restartPolicy"));
                rules.validateForContainerType(list);

                ProbeValidation.validateSleepHooks(containers.get(i), place, grace, errors);
                // Only regular containers are known to run at the same time.
                boolean isRegular = list.equals("containers");
                ContainerPortValidation.validate(
                        containers.get(i),
                        place + ".ports",
                        hostNetwork && isRegular,
                        isRegular ? hostPorts : new HashSet<>(),
                        errors);
            }
        }
        validateTargetContainers();
    }

    /** An ephemeral container may target only a regular or init container. */
    private void validateTargetContainers() {
        var names = new HashSet<String>();
        for (String list : List.of("containers", "initContainers")) {
            Json.objectsAt(spec, list).forEach(each -> names.add(each.path("name").asString("")));
        }
        List<ObjectNode> containers = Json.objectsAt(spec, "ephemeralContainers");
        for (int i = 0; i < containers.size(); i++) {
            String target = containers.get(i).path("targetContainerName").asString("");
            if (!target.isEmpty() && !names.contains(target)) {
                errors.notFound(
                        "%s.ephemeralContainers[%d].targetContainerName".formatted(path, i),
                        target);
            }
        }
    }

    private void validateNames() {
        validateSubdomain("serviceAccountName");
        validateSubdomain("nodeName");
        validateSubdomain("priorityClassName");
        validateSubdomain("runtimeClassName");
        validateDnsLabel("hostname");
        validateDnsLabel("subdomain");
    }

    private void validateSubdomain(String field) {
        new Field(spec, path, errors).get(field).checkIfSet(NameValidation::dnsSubdomain);
    }

    private void validateDnsLabel(String field) {
        String value = spec.path(field).asString("");
        if (!value.isEmpty()) {
            errors.invalid(path + "." + field, value, NameValidation.dnsLabel(value));
        }
    }

    private void validateDeadline() {
        if (spec.has("activeDeadlineSeconds")) {
            long value = spec.path("activeDeadlineSeconds").asLong(0);
            if (value < 1 || value > MAX_DEADLINE_SECONDS) {
                errors.invalid(
                        path + ".activeDeadlineSeconds",
                        value,
                        "must be between 1 and 2147483647, inclusive");
            }
        }
    }

    private void validateReferences() {
        errors.addAll(
                ObjectMetaValidation.validateLabels(
                        spec.path("nodeSelector"), path + ".nodeSelector"));
        List<ObjectNode> gates = Json.objectsAt(spec, "readinessGates");
        for (int i = 0; i < gates.size(); i++) {
            String type = gates.get(i).path("conditionType").asString("");
            errors.invalid(
                    path + ".readinessGates[" + i + "].conditionType",
                    type,
                    NameValidation.qualifiedName(type));
        }
    }
}
