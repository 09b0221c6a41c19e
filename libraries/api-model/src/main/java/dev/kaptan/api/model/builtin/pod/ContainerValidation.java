package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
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
     * @param volumes the names of the Pod's volumes
     */
    void validate(Set<String> names, Set<String> volumes) {
        validateName(names);
        validateImage();
        ContainerEnvValidation.validate(container, path, errors);
        ResourceRequirementsValidation.validate(
                container.path("resources"), path + ".resources", errors);
        validateMounts(volumes);
        validateSecurityContext();
        ContainerRestartRules.validate(container, path, errors);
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

    private void validateMounts(Set<String> volumes) {
        Set<String> paths = new HashSet<>();
        List<ObjectNode> mounts = Json.objectsAt(container, "volumeMounts");
        for (int i = 0; i < mounts.size(); i++) {
            validateMount(mounts.get(i), path + ".volumeMounts[" + i + "]", volumes, paths);
        }
    }

    private void validateMount(
            ObjectNode mount, String place, Set<String> volumes, Set<String> paths) {
        String name = mount.path("name").asString("");
        String mountPath = mount.path("mountPath").asString("");
        if (name.isEmpty()) {
            errors.required(place + ".name");
        }
        if (!volumes.contains(name)) {
            errors.notFound(place + ".name", name);
        }
        if (mountPath.isEmpty()) {
            errors.required(place + ".mountPath");
        } else if (!paths.add(mountPath)) {
            errors.invalid(place + ".mountPath", mountPath, "must be unique");
        }
        String subPath = mount.path("subPath").asString("");
        String expression = mount.path("subPathExpr").asString("");
        if (!subPath.isEmpty() && !expression.isEmpty()) {
            errors.invalid(
                    place + ".subPathExpr",
                    expression,
                    "subPathExpr and subPath are mutually exclusive");
        }
        PodVolumeValidation.validateRelativePath(subPath, place + ".subPath", errors);
        PodVolumeValidation.validateRelativePath(expression, place + ".subPathExpr", errors);
    }

    private void validateSecurityContext() {
        JsonNode context = container.path("securityContext");
        SecurityContextValidation.validate(context, path + ".securityContext", errors);
        boolean escalationDenied =
                context.has("allowPrivilegeEscalation")
                        && !context.path("allowPrivilegeEscalation").asBoolean(true);
        if (escalationDenied && context.path("privileged").asBoolean(false)) {
            errors.invalidValue(
                    path + ".securityContext",
                    context,
                    "cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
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
}
