package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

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

    private PodSpecValidation() {}

    static void validate(Field spec) {
        validateContainers(spec, PodVolumeValidation.validate(spec.get("volumes")));
        validateNames(spec);
        PodDnsValidation.validate(spec);
        HostnameOverrideValidation.validate(spec);
        EnvFileValidation.validate(spec);
        spec.get("activeDeadlineSeconds").or(1).requireBetween(1, MAX_DEADLINE_SECONDS);
        ObjectMetaValidation.validateLabels(spec.get("nodeSelector"));
        for (Field gate : spec.get("readinessGates").items()) {
            gate.get("conditionType").check(NameValidation::qualifiedName);
        }
        SysctlValidation.validate(spec);
        SecurityContextValidation.validate(spec);
        OperatingSystemValidation.validate(spec);
        ResourceRequirementsValidation.validate(spec);
        PodSchedulingValidation.validate(spec);
    }

    private static void validateContainers(Field spec, Map<String, JsonNode> volumes) {
        spec.get("containers").require();
        long grace = spec.get("terminationGracePeriodSeconds").or(DEFAULT_GRACE_SECONDS).number();
        boolean hostNetwork = spec.get("hostNetwork").flag();
        Set<String> names = new HashSet<>();
        Set<String> hostPorts = new HashSet<>();
        for (String list : LISTS) {
            for (Field container : spec.get(list).items()) {
                ContainerValidation.validate(
                        container, names, volumes, spec.get("restartPolicy").text());
                ContainerValidation.validateForContainerType(container, list);
                ProbeValidation.validateSleepHooks(container, grace);
                // Only regular containers are known to run at the same time.
                boolean isRegular = list.equals("containers");
                ContainerPortValidation.validate(
                        container.get("ports"),
                        hostNetwork && isRegular,
                        isRegular ? hostPorts : new HashSet<>());
            }
        }
        validateTargetContainers(spec);
    }

    /** An ephemeral container may target only a regular or init container. */
    private static void validateTargetContainers(Field spec) {
        var names = new HashSet<String>();
        for (String list : List.of("containers", "initContainers")) {
            spec.get(list).items().forEach(each -> names.add(each.get("name").text()));
        }
        for (Field container : spec.get("ephemeralContainers").items()) {
            Field target = container.get("targetContainerName");
            if (!target.isEmpty() && !names.contains(target.text())) {
                target.notFound("");
            }
        }
    }

    private static void validateNames(Field spec) {
        for (String name :
                List.of(
                        "serviceAccountName",
                        "nodeName",
                        "priorityClassName",
                        "runtimeClassName")) {
            spec.get(name).checkIfSet(NameValidation::dnsSubdomain);
        }
        spec.get("hostname").checkIfNotEmpty(NameValidation::dnsLabel);
        spec.get("subdomain").checkIfNotEmpty(NameValidation::dnsLabel);
    }
}
