package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A Pod, or the template of one, as the checks look at it.
 *
 * @param containers init, main and ephemeral ones, in this order
 */
record PodSecurityView(JsonNode annotations, JsonNode spec, List<ObjectNode> containers) {

    /**
     * @param pod with {@code metadata} and {@code spec}
     */
    static PodSecurityView of(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        var containers = new ArrayList<>(Json.objectsAt(spec, "initContainers"));
        containers.addAll(Json.objectsAt(spec, "containers"));
        containers.addAll(Json.objectsAt(spec, "ephemeralContainers"));
        return new PodSecurityView(Json.at(pod, "metadata", "annotations"), spec, List.copyOf(containers));
    }

    /** The security context of the Pod. */
    JsonNode security() {
        return spec.path("securityContext");
    }

    /** The names of the containers whose security context is such. */
    List<String> containersWith(Predicate<JsonNode> securityContext) {
        return containersThat(each -> securityContext.test(each.path("securityContext")));
    }

    List<String> containersThat(Predicate<JsonNode> wanted) {
        return containers.stream().filter(wanted).map(PodSecurityView::name).toList();
    }

    static String name(JsonNode container) {
        return container.path("name").asString("");
    }

    boolean windows() {
        return Json.text(spec, "os", "name").equals("windows");
    }

    /** Whether root in a container is nobody on the node. */
    boolean hasOwnUsers() {
        JsonNode hostUsers = spec.path("hostUsers");
        return hostUsers.isBoolean() && !hostUsers.asBoolean();
    }
}
