package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates a container's {@code volumeMounts} and {@code volumeDevices} as upstream does. */
final class VolumeMountValidation {
    private VolumeMountValidation() {}

    /**
     * @param volumes the Pod's volumes by name
     */
    static void validate(Field container, Map<String, JsonNode> volumes) {
        Field mounts = container.get("volumeMounts");
        Field devices = container.get("volumeDevices");
        validateUses(mounts, "mountPath", volumes);
        validateUses(devices, "devicePath", volumes);
        for (Field mount : mounts.items()) {
            validateSubPaths(mount, mounts);
            validateOptions(mount, mounts, container.get("securityContext", "privileged").flag());
        }
        var names = new HashSet<String>();
        for (Field device : devices.items()) {
            device.get("name").invalidIf(!names.add(device.get("name").text()), "must be unique");
            validateDevice(device, volumes.get(device.get("name").text()));
        }
        requireDisjoint(devices, "name", mounts, "name");
        requireDisjoint(devices, "devicePath", mounts, "mountPath");
    }

    private static void validateUses(Field uses, String pathField, Map<String, JsonNode> volumes) {
        var paths = new HashSet<String>();
        for (Field use : uses.items()) {
            Field name = use.get("name");
            name.require();
            if (!volumes.containsKey(name.text())) {
                name.notFound("");
            }
            Field path = use.get(pathField);
            path.require();
            path.invalidIf(!path.isEmpty() && !paths.add(path.text()), "must be unique");
        }
    }

    private static void validateSubPaths(Field mount, Field list) {
        Field expression = mount.get("subPathExpr");
        expression.invalidIf(
                expression.isSet() && mount.get("subPath").isSet(),
                "subPathExpr and subPath are mutually exclusive");
        for (String name : List.of("subPath", "subPathExpr")) {
            mount.get(name).reportedAt(list.get(name)).checkIfSet(PathValidation::descending);
        }
    }

    private static void validateOptions(Field mount, Field list, boolean isPrivileged) {
        Field propagation = mount.get("mountPropagation").reportedAt(list.get("mountPropagation"));
        propagation.checkOneOf("Bidirectional", "HostToContainer", "None");
        if (propagation.is("Bidirectional") && !isPrivileged) {
            propagation.forbidden(
                    "Bidirectional mount propagation is available only to privileged containers");
        }
        Field recursive = mount.get("recursiveReadOnly").reportedAt(list.get("recursiveReadOnly"));
        recursive.checkOneOf("Disabled", "Enabled", "IfPossible");
        if (recursive.is("Enabled") || recursive.is("IfPossible")) {
            if (!mount.get("readOnly").flag()) {
                recursive.forbidden("may only be specified when readOnly is true");
            }
            if (propagation.isSet() && !propagation.is("None")) {
                recursive.forbidden(
                        "may only be specified when mountPropagation is None or not specified");
            }
        }
    }

    private static void validateDevice(Field device, @Nullable JsonNode volume) {
        device.get("name")
                .invalidIf(
                        volume != null
                                && !volume.has("persistentVolumeClaim")
                                && !volume.has("ephemeral"),
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for"
                                + " block mode");
        Field path = device.get("devicePath");
        path.invalidIf(
                !PathValidation.withoutBacksteps(path.text()).isEmpty(),
                "can not contain backsteps ('..')");
    }

    private static void requireDisjoint(
            Field devices, String deviceField, Field mounts, String mountField) {
        if (devices.isEmpty()) {
            return;
        }
        Set<String> mounted =
                mounts.items().stream()
                        .map(mount -> mount.get(mountField).text())
                        .collect(Collectors.toSet());
        for (Field device : devices.items()) {
            device.get(deviceField)
                    .invalidIf(
                            mounted.contains(device.get(deviceField).text()),
                            "must not already exist %sin volumeMounts"
                                    .formatted(mountField.equals("name") ? "" : "as a path "));
        }
    }
}
