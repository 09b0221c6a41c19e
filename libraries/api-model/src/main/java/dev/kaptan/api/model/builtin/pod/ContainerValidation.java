package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates one container as upstream does. */
final class ContainerValidation {

    private final ObjectNode container;
    private final String path;
    private final FieldErrors errors;

    ContainerValidation(ObjectNode container, String path, FieldErrors errors) {
        this.container = container;
        this.path = path;
        this.errors = errors;
    }

    /**
     * Validates the container, and adds its name to {@code names}.
     *
     * @param names the names of the Pod's preceding containers
     * @param volumes the Pod's volumes by name
     */
    void validate(Set<String> names, Map<String, JsonNode> volumes, String podRestartPolicy) {
        var field = new Field(container, path, errors);
        validateName(names);
        validateImage();
        ContainerEnvValidation.validate(container, path, errors);
        VolumeMountValidation.validate(field, volumes);
        validateResizePolicy(field.get("resizePolicy"), podRestartPolicy);
        ContainerRestartRules.validate(container, path, errors);
    }

    private static void validateResizePolicy(Field policies, String podRestartPolicy) {
        policies.requireUnique(policy -> policy.get("resourceName").reportedAt(policy.path()));
        for (Field policy : policies.items()) {
            policy.get("resourceName").reportedAt(policies.path()).requireOneOf("cpu", "memory");
            Field restart = policy.get("restartPolicy").reportedAt(policies.path());
            restart.requireOneOf("NotRequired", "RestartContainer");
            restart.invalidIf(
                    podRestartPolicy.equals("Never") && !restart.is("NotRequired"),
                    "must be 'NotRequired' when `restartPolicy` is 'Never'");
        }
    }

    private void validateName(Set<String> names) {
        String name = container.path("name").asString("");
        List<String> wrong = NameValidation.dnsLabel(name);
        if (name.isEmpty()) {
            errors.required(path + ".name");
        } else if (!wrong.isEmpty()) {
            errors.invalid(path + ".name", name, wrong);
        } else if (!names.add(name)) {
            errors.duplicate(path + ".name", name);
        }
    }

    private void validateImage() {
        if (container.path("image").asString("").isEmpty()) {
            errors.required(path + ".image");
        }
    }

    /** Applies the rules that depend on whether this is a regular, init or ephemeral container. */
    void validateForContainerType(String list) {
        boolean sidecar = container.path("restartPolicy").asString("").equals("Always");
        switch (list) {
            case "initContainers" -> {
                if (!sidecar) {
                    forbid(
                            List.of("lifecycle", "livenessProbe", "readinessProbe", "startupProbe"),
                            "may not be set for init containers without restartPolicy=Always");
                }
            }
            case "ephemeralContainers" -> {
                validateEphemeralMounts();
                if (!container.path("resources").isEmpty()) {
                    errors.forbidden(
                            path + ".resources", "cannot be set for an Ephemeral Container");
                }
                forbid(
                        List.of(
                                "ports",
                                "lifecycle",
                                "livenessProbe",
                                "readinessProbe",
                                "startupProbe",
                                "resizePolicy",
                                "restartPolicy",
                                "restartPolicyRules"),
                        "cannot be set for an Ephemeral Container");
            }
            default -> {}
        }
        ProbeValidation.validate(container, path, errors);
    }

    private void forbid(List<String> fields, String why) {
        fields.stream()
                .filter(container::has)
                .forEach(field -> errors.forbidden(path + "." + field, why));
    }

    private void validateEphemeralMounts() {
        for (Field mount : new Field(container, path, errors).get("volumeMounts").items()) {
            mount.get("subPath").forbidIfSet("cannot be set for an Ephemeral Container");
            mount.get("subPathExpr").forbidIfSet("cannot be set for an Ephemeral Container");
        }
    }
}
