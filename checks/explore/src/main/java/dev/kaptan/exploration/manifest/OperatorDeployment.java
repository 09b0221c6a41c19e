package dev.kaptan.exploration.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.ImageReference;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Deployment in which a cluster would run the operator. */
public record OperatorDeployment(Manifest manifest) {
    /** Stands for the hash in the names of a ReplicaSet and its Pods. */
    private static final String HASH = "explore";

    /** What would keep the Pod from running on a simulated node. */
    private static final List<String> DROPPED =
            List.of(
                    "volumes",
                    "initContainers",
                    "nodeSelector",
                    "affinity",
                    "priorityClassName",
                    "runtimeClassName",
                    "topologySpreadConstraints",
                    "serviceAccount");

    /**
     * A container whose command starts with one of these has no arguments of the operator alone.
     */
    private static final Pattern INTERPRETER =
            Pattern.compile("(.*/)?((ba|a|da)?sh|java|python[\\d.]*|node)");

    /**
     * Returns the only Deployment, or else the first that is named like an operator.
     *
     * @param option for the error
     * @throws UserException if there is none
     */
    static OperatorDeployment among(List<Manifest> manifests, String option) {
        var found =
                manifests.stream()
                        .filter(each ->
                                each.kind().equals("Deployment")
                                        && !Json.objectsAt(
                                                        each.object(),
                                                        "spec",
                                                        "template",
                                                        "spec",
                                                        "containers")
                                                .isEmpty())
                        .toList();
        if (found.isEmpty()) {
            throw new UserException(option + " has no Deployment with a container");
        }
        return new OperatorDeployment(
                found.stream()
                        .filter(each -> isOperator(each.name()))
                        .findFirst()
                        .orElse(found.getFirst()));
    }

    private static boolean isOperator(String name) {
        return name.matches(".*(manager|operator|controller)");
    }

    private JsonNode podSpec() {
        return Json.at(manifest.object(), "spec", "template", "spec");
    }

    private ObjectNode container() {
        var all = Json.objectsAt(podSpec(), "containers");
        return all.stream()
                .filter(each -> isOperator(Json.text(each, "name")))
                .findFirst()
                .or(() ->
                        all.stream()
                                .filter(each -> !Json.text(each, "name").contains("proxy"))
                                .findFirst())
                .orElse(all.getFirst());
    }

    /** Returns whether a Service selects the operator's Pod. */
    boolean isSelectedBy(Manifest service) {
        var labels = Json.at(manifest.object(), "spec", "template", "metadata", "labels");
        return Json.at(service.object(), "spec", "selector")
                .propertyStream()
                .allMatch(each -> each.getValue().equals(labels.path(each.getKey())));
    }

    /** Returns the number of a Service's target port, which may be a name; 0 if it is unknown. */
    int portNumber(JsonNode target) {
        return target.isNumber()
                ? target.asInt()
                : Json.objectsAt(container(), "ports").stream()
                        .filter(each -> each.path("name").equals(target))
                        .mapToInt(each -> each.path("containerPort").asInt(0))
                        .findFirst()
                        .orElse(0);
    }

    String account() {
        var name = Json.text(podSpec(), "serviceAccountName");
        return name.isEmpty() ? "operator" : name;
    }

    boolean watchesOwnNamespace() {
        return Json.objectsAt(container(), "env").stream()
                .anyMatch(each ->
                        Json.text(each, "name").contains("WATCH")
                                && Json.text(each, "valueFrom", "fieldRef", "fieldPath")
                                        .equals("metadata.namespace"));
    }

    public String podName() {
        return manifest.name() + "-" + HASH + "-0";
    }

    /**
     * Returns the container's arguments without its program, with their {@code $(VARIABLE)}
     * references.
     */
    public List<String> arguments() {
        var command = Json.strings(container().path("command"));
        return !command.isEmpty() && INTERPRETER.matcher(command.getFirst()).matches()
                ? List.of()
                : Stream.concat(
                                command.stream().skip(1),
                                Json.strings(container().path("args")).stream())
                        .toList();
    }

    /**
     * A volume in the container.
     *
     * @param subPath empty for the whole volume
     * @param volume the item of the Pod's {@code volumes}
     */
    public record Mount(String path, String subPath, JsonNode volume) {}

    public List<Mount> mounts() {
        return Json.objectsAt(container(), "volumeMounts").stream()
                .flatMap(mount ->
                        Json.objectsAt(podSpec(), "volumes").stream()
                                .filter(volume ->
                                        Json.text(volume, "name").equals(Json.text(mount, "name")))
                                .map(volume ->
                                        new Mount(
                                                Json.text(mount, "mountPath")
                                                        .replaceFirst("/+$", ""),
                                                Json.text(mount, "subPath"),
                                                volume)))
                .toList();
    }

    /** Returns an empty Secret for each one that must exist before the Pod can start. */
    List<Manifest> requiredSecrets() {
        return mounts().stream()
                .map(each -> each.volume().path("secret"))
                .filter(each -> each.has("secretName") && !each.path("optional").asBoolean(false))
                .map(each -> {
                    var secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
                    secret.putObject("metadata").put("name", Json.text(each, "secretName"));
                    return new Manifest(manifest.source(), secret);
                })
                .toList();
    }

    /**
     * Returns a Pod, its ReplicaSet and the Deployment. Each adopts the one before it, so that the
     * Pod has the same name in every run.
     *
     * @param scheduled false keeps the Pod pending, since a real node would start a second operator
     */
    List<Manifest> objects(String namespace, String account, boolean scheduled) {
        var deployment =
                manifest.inNamespace(namespace)
                        .with(object -> {
                            Json.ensureObject(object, "spec").put("replicas", 1);
                            var spec = Json.ensureObject(object, "spec", "template", "spec");
                            spec.remove(DROPPED);
                            if (!scheduled) {
                                spec.putArray("schedulingGates")
                                        .addObject()
                                        .put("name", "kaptan.dev/runs-on-the-host");
                            }
                            spec.put("serviceAccountName", account)
                                    .putArray("containers")
                                    .add(simulatedContainer());
                        });
        var replicaSet =
                deployment.with(object -> {
                    object.put("kind", "ReplicaSet");
                    var spec =
                            Json.ensureObject(object, "spec")
                                    .retain("replicas", "selector", "template");
                    Json.ensureObject(spec, "selector", "matchLabels")
                            .put("pod-template-hash", HASH);
                    var labels =
                            Json.ensureObject(spec, "template", "metadata", "labels")
                                    .put("pod-template-hash", HASH);
                    object.putObject("metadata")
                            .put("name", manifest.name() + "-" + HASH)
                            .put("namespace", namespace)
                            .set("labels", labels.deepCopy());
                });
        var pod =
                Json.ensureObject(replicaSet.object(), "spec", "template")
                        .deepCopy()
                        .put("apiVersion", "v1")
                        .put("kind", "Pod");
        Json.ensureObject(pod, "metadata").put("name", podName()).put("namespace", namespace);
        return List.of(new Manifest(manifest.source(), pod), replicaSet, deployment);
    }

    /**
     * The operator's Pod must be ready at once, also if its image is a placeholder of the build.
     */
    private ObjectNode simulatedContainer() {
        var copy = container().deepCopy();
        copy.remove(List.of("volumeMounts", "startupProbe", "readinessProbe", "livenessProbe"));
        try {
            ImageReference.check(Json.text(copy, "image"));
            return copy;
        } catch (ContainerRuntimeException placeholder) {
            return copy.put("image", "operator");
        }
    }
}
