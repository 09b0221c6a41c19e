package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What upstream asks of one container. */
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
     * @param names names of the containers before this one; this one's is added
     * @param volumes names of the pod's volumes
     */
    void validate(Set<String> names, Set<String> volumes) {
        name(names);
        image();
        ContainerEnvValidation.validate(container, path, errors);
        ResourceRequirementsValidation.validate(container.path("resources"), path + ".resources", errors);
        mounts(volumes);
        security();
        ContainerRestartRules.validate(container, path, errors);
    }

    private void name(Set<String> names) {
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

    private void image() {
        if (container.path("image").asString("").isEmpty()) {
            errors.required(path + ".image");
        }
    }

    private void mounts(Set<String> volumes) {
        Set<String> paths = new HashSet<>();
        List<ObjectNode> mounts = Json.objectsAt(container, "volumeMounts");
        for (int i = 0; i < mounts.size(); i++) {
            mount(mounts.get(i), path + ".volumeMounts[" + i + "]", volumes, paths);
        }
    }

    private void mount(ObjectNode mount, String place, Set<String> volumes, Set<String> paths) {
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
        PodVolumeValidation.relative(subPath, place + ".subPath", errors);
        PodVolumeValidation.relative(expression, place + ".subPathExpr", errors);
    }

    private void security() {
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

    /** Rules that depend on the list that the container is in. */
    void validateRole(String list) {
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
