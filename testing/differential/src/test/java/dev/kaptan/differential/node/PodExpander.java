package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * Turns the shorthand of a scenario into a Pod, and writes the files that its scripts read.
 *
 * @param web where HTTP probes and hooks connect
 */
record PodExpander(String name, Workspace workspace, InetSocketAddress web) {
    static final List<String> PROBES = List.of("startupProbe", "livenessProbe", "readinessProbe");
    static final List<String> HOOKS = List.of("postStart", "preStop");

    private static final JsonNode POD =
            Json.parse(
                    """
                    {"terminationGracePeriodSeconds": 2, "automountServiceAccountToken": false, "containers": [{}]}\
                    """);
    private static final JsonNode CONTAINER =
            Json.parse(
                    """
                    {"name": "c", "image": "busybox:1.36", "imagePullPolicy": "Never", "args": ["serve"]}\
                    """);

    /** The timeout is long because the host may be busy. */
    private static final JsonNode PROBE =
            Json.parse(
                    """
                    {"initialDelaySeconds": 1, "periodSeconds": 3, "timeoutSeconds": 20, "failureThreshold": 1}\
                    """);

    ObjectNode pod(JsonNode shorthand, String node) {
        var spec = withDefaults(POD, shorthand).put("nodeName", node);
        var pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.set(
                "metadata",
                withDefaults(
                        Json.object().put("name", name),
                        spec.has("metadata") ? spec.remove("metadata") : Json.object()));
        expandContainers(spec, "initContainers", "containers");
        var volume = spec.withArrayProperty("volumes").addObject().put("name", "t");
        volume.putObject("hostPath").put("path", workspace.directory().toString());
        return pod.set("spec", spec);
    }

    /** Expands the containers in the given fields of a Pod spec. */
    void expandContainers(JsonNode spec, String... fields) {
        for (var field : fields) {
            if (spec.get(field) instanceof ArrayNode containers) {
                for (int i = 0; i < containers.size(); i++) {
                    containers.set(i, container(containers.get(i)));
                }
            }
        }
    }

    private ObjectNode container(JsonNode shorthand) {
        var container = withDefaults(CONTAINER, shorthand);
        var own = Json.text(container, "name");
        if (!container.has("command")) {
            container.putArray("command").add("/t/run").add(own);
        }
        if (container.has("see")) {
            workspace.write(own + ".see", container.remove("see").asString() + "\n");
        }
        container
                .withArrayProperty("volumeMounts")
                .addObject()
                .put("name", "t")
                .put("mountPath", "/t");
        for (var probe : PROBES) {
            if (container.has(probe)) {
                container.set(
                        probe, handler(own, probe, withDefaults(PROBE, container.get(probe))));
            }
        }
        for (var hook : HOOKS) {
            if (container.remove(hook) instanceof ObjectNode handler) {
                Json.ensureObject(container, "lifecycle").set(hook, handler(own, hook, handler));
            }
        }
        return container;
    }

    private ObjectNode handler(String container, String label, ObjectNode handler) {
        if (handler.path("exec").isString()) {
            workspace.write(container + "." + label, handler.get("exec").asString() + "\n");
            handler.putObject("exec")
                    .putArray("command")
                    .add("/t/handle")
                    .add(container)
                    .add(label);
        } else if (handler.has("http")) {
            workspace.write(container + "." + label, handler.remove("http").asString() + "\n");
            var get = Json.ensureObject(handler, "httpGet");
            get.put(
                    "path",
                    "/%s/%s/%s/%s".formatted(name, container, label, Json.text(get, "path")));
            get.put("host", web.getHostString()).put("port", web.getPort());
        }
        return handler;
    }

    private static ObjectNode withDefaults(JsonNode defaults, JsonNode given) {
        return ((ObjectNode) defaults.deepCopy()).setAll((ObjectNode) given.deepCopy());
    }
}
