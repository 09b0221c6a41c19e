package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Validates one container as upstream does. */
final class ContainerValidation {

    private static final String NOT_EPHEMERAL = "cannot be set for an Ephemeral Container";

    private ContainerValidation() {}

    /**
     * Validates the container, and adds its name to {@code names}.
     *
     * @param names the names of the Pod's preceding containers
     * @param volumes the Pod's volumes by name
     */
    static void validate(
            Field container,
            Set<String> names,
            Map<String, JsonNode> volumes,
            String podRestartPolicy) {
        container.get("name").requireNewName(NameValidation::dnsLabel, names);
        container.get("image").require();
        ContainerEnvValidation.validate(container);
        VolumeMountValidation.validate(container, volumes);
        validateResizePolicy(container.get("resizePolicy"), podRestartPolicy);
        ContainerRestartRules.validate(container);
    }

    private static void validateResizePolicy(Field policies, String podRestartPolicy) {
        policies.requireUnique(policy -> policy.get("resourceName").reportedAt(policy));
        for (Field policy : policies.items()) {
            requireOneOf(policy.get("resourceName").reportedAt(policies), "cpu", "memory");
            Field restart = policy.get("restartPolicy").reportedAt(policies);
            requireOneOf(restart, "NotRequired", "RestartContainer");
            restart.invalidIf(
                    podRestartPolicy.equals("Never") && !restart.is("NotRequired"),
                    "must be 'NotRequired' when pod `restartPolicy` is 'Never'");
        }
    }

    /** Applies the rules that depend on whether this is a regular, init or ephemeral container. */
    static void validateForContainerType(Field container, String list) {
        if (list.equals("ephemeralContainers")) {
            validateEphemeral(container);
        } else if (list.equals("initContainers") && !container.get("restartPolicy").is("Always")) {
            for (String name :
                    List.of("lifecycle", "livenessProbe", "readinessProbe", "startupProbe")) {
                container
                        .get(name)
                        .forbidIfSet(
                                "may not be set for init containers without restartPolicy=Always");
            }
            for (Field policy : container.get("resizePolicy").items()) {
                Field restart = policy.get("restartPolicy");
                restart.invalidIf(
                        restart.is("RestartContainer"),
                        "must not be set to 'RestartContainer' for non-sidecar initContainers");
            }
        }
        ProbeValidation.validate(container);
    }

    private static void validateEphemeral(Field container) {
        for (Field mount : container.get("volumeMounts").items()) {
            mount.get("subPath").forbidIfSet(NOT_EPHEMERAL);
            mount.get("subPathExpr").forbidIfSet(NOT_EPHEMERAL);
        }
        container
                .get("resources")
                .forbiddenIf(!container.get("resources").isEmpty(), NOT_EPHEMERAL);
        Stream.of(
                        "ports",
                        "lifecycle",
                        "livenessProbe",
                        "readinessProbe",
                        "startupProbe",
                        "resizePolicy",
                        "restartPolicy",
                        "restartPolicyRules")
                .forEach(name -> container.get(name).forbidIfSet(NOT_EPHEMERAL));
    }

    private static void requireOneOf(Field field, String... supported) {
        field.require();
        if (!field.isEmpty()) {
            field.requireOneOf(supported);
        }
    }
}
