package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.Set;

/**
 * One object of a {@link FinalState}.
 *
 * @param name such as {@code Pod default/web-*}; objects with generated names share it
 * @param fields the masked scalar values, as JSON by dotted path
 * @param ignored the paths that are not compared, together with everything below them
 * @param creator the client that created the object; empty if it is older than the run
 * @param creations how often an object of this name was created in the run
 * @param object the object as it is stored
 */
public record ObjectState(
        String name,
        Map<String, String> fields,
        Set<String> ignored,
        String creator,
        int creations,
        ObjectNode object) {
    private static final Set<String> STATEFUL =
            Set.of(
                    "PersistentVolumeClaim",
                    "PersistentVolume",
                    "Secret",
                    "Namespace",
                    "Service",
                    "Deployment",
                    "StatefulSet",
                    "DaemonSet");

    public String kind() {
        return Json.text(object, "kind");
    }

    /** Returns whether a replacement loses data, an address or running Pods, as far as is known. */
    boolean isHarmedByReplacement() {
        var group = Json.text(object, "apiVersion").replaceFirst("/?[^/]*$", "");
        return STATEFUL.contains(kind()) || (group.contains(".") && !group.endsWith(".k8s.io"));
    }

    /** Returns whether a field is left out of comparisons. */
    public boolean ignores(String path) {
        return ignored.stream()
                .anyMatch(root ->
                        path.equals(root)
                                || path.startsWith(root + ".")
                                || path.startsWith(root + "["));
    }
}
