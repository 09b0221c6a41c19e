package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The parts of a Pod or Pod template that the Pod Security checks read.
 *
 * @param containers the init, regular and ephemeral containers, in that order
 */
record PodSecurityView(JsonNode annotations, JsonNode spec, List<ObjectNode> containers) {

    /** Creates a view of a Pod or Pod template. */
    static PodSecurityView of(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        var containers = new ArrayList<>(Json.objectsAt(spec, "initContainers"));
        containers.addAll(Json.objectsAt(spec, "containers"));
        containers.addAll(Json.objectsAt(spec, "ephemeralContainers"));
        return new PodSecurityView(
                Json.at(pod, "metadata", "annotations"), spec, List.copyOf(containers));
    }

    JsonNode security() {
        return spec.path("securityContext");
    }

    /** Returns the names of the containers whose security context matches the predicate. */
    List<String> containersWith(Predicate<JsonNode> securityContext) {
        return containersThat(each -> securityContext.test(each.path("securityContext")));
    }

    List<String> containersThat(Predicate<JsonNode> desired) {
        return containers.stream().filter(desired).map(PodSecurityView::name).toList();
    }

    static String name(JsonNode container) {
        return container.path("name").asString("");
    }

    boolean windows() {
        return Json.text(spec, "os", "name").equals("windows");
    }

    /**
     * Returns whether the Pod has its own user namespace, in which root is unprivileged on the
     * node.
     */
    boolean usesUserNamespace() {
        JsonNode hostUsers = spec.path("hostUsers");
        return hostUsers.isBoolean() && !hostUsers.asBoolean();
    }
}
