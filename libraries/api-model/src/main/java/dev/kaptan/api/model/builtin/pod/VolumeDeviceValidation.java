package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates a container's {@code volumeDevices} as upstream does. */
final class VolumeDeviceValidation {

    private VolumeDeviceValidation() {}

    /** Returns the names of the Pod's volumes that can be used as block devices. */
    static Set<String> claimBackedVolumes(JsonNode spec) {
        return Json.objectsAt(spec, "volumes").stream()
                .filter(each -> each.has("persistentVolumeClaim") || each.has("ephemeral"))
                .map(each -> each.path("name").asString(""))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Validates a container's {@code volumeDevices}.
     *
     * @param volumes the names of all of the Pod's volumes
     * @param claimed the result of {@link #claimBackedVolumes}
     */
    static void validate(
            ObjectNode container,
            String path,
            Set<String> volumes,
            Set<String> claimed,
            FieldErrors errors) {
        var names = new HashSet<String>();
        var paths = new HashSet<String>();
        List<ObjectNode> devices = Json.objectsAt(container, "volumeDevices");
        for (int i = 0; i < devices.size(); i++) {
            String place = path + ".volumeDevices[" + i + "]";
            String name = devices.get(i).path("name").asString("");
            if (name.isEmpty()) {
                errors.required(place + ".name");
            } else if (!names.add(name)) {
                errors.invalid(place + ".name", name, "must be unique");
            }
            if (!volumes.contains(name)) {
                errors.notFound(place + ".name", name);
            } else if (!claimed.contains(name)) {
                errors.invalid(
                        place + ".name",
                        name,
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for"
                                + " block mode");
            }
            String device = devices.get(i).path("devicePath").asString("");
            if (device.isEmpty()) {
                errors.required(place + ".devicePath");
            } else if (!paths.add(device)) {
                errors.invalid(place + ".devicePath", device, "must be unique");
            }
        }
    }
}
