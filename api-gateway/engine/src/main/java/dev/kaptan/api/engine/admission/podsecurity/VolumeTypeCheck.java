package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.plural;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.quoted;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;

/** The Pod Security check that allows only cluster-managed volume types. */
final class VolumeTypeCheck {

    private static final Set<String> ALLOWED =
            Set.of(
                    "configMap",
                    "csi",
                    "downwardAPI",
                    "emptyDir",
                    "ephemeral",
                    "image",
                    "persistentVolumeClaim",
                    "projected",
                    "secret");

    private VolumeTypeCheck() {}

    static @Nullable PodSecurityViolation check(PodSecurityView pod, int minor) {
        var volumes = new ArrayList<String>();
        var types = new TreeSet<String>();
        for (ObjectNode volume : Json.objectsAt(pod.spec(), "volumes")) {
            String type = type(volume);
            if (!ALLOWED.contains(type)) {
                volumes.add(PodSecurityView.name(volume));
                types.add(type);
            }
        }
        return volumes.isEmpty()
                ? null
                : new PodSecurityViolation(
                        "restricted volume types",
                        "%s %s %s %s %s"
                                .formatted(
                                        plural("volume", volumes),
                                        quoted(volumes),
                                        volumes.size() == 1 ? "uses" : "use",
                                        plural("restricted volume type", types),
                                        quoted(types)));
    }

    private static String type(ObjectNode volume) {
        return volume.properties().stream()
                .filter(field -> field.getValue().isObject())
                .map(field -> field.getKey())
                .findFirst()
                .orElse("unknown");
    }
}
