package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Computes the Table cells of workload kinds, which create Pods from a template. */
final class WorkloadCells {

    static final Map<String, CellFunction> ALL =
            Map.ofEntries(
                    Map.entry(
                            "deploymentReady",
                            CellFunction.text(deployment ->
                                    status(deployment, "readyReplicas")
                                            + "/"
                                            + desired(deployment))),
                    Map.entry("desiredReplicas", CellFunction.number(WorkloadCells::desired)),
                    Map.entry(
                            "currentReplicas",
                            CellFunction.number(each -> status(each, "replicas"))),
                    Map.entry(
                            "readyReplicas",
                            CellFunction.number(each -> status(each, "readyReplicas"))),
                    Map.entry(
                            "updatedReplicas",
                            CellFunction.number(each -> status(each, "updatedReplicas"))),
                    Map.entry(
                            "availableReplicas",
                            CellFunction.number(each -> status(each, "availableReplicas"))),
                    Map.entry(
                            "containerNames", CellFunction.text(each -> containers(each, "name"))),
                    Map.entry(
                            "containerImages",
                            CellFunction.text(each -> containers(each, "image"))),
                    Map.entry("labelSelector", CellFunction.text(WorkloadCells::selector)),
                    Map.entry(
                            "templateLabels",
                            CellFunction.text(each ->
                                    labels(Json.at(each, "template", "metadata", "labels")))),
                    Map.entry(
                            "templateNodeSelector",
                            CellFunction.text(each ->
                                    labels(Json.at(template(each), "spec", "nodeSelector")))),
                    Map.entry("controllerOwner", CellFunction.text(WorkloadCells::controller)));

    private WorkloadCells() {}

    private static long desired(ObjectNode object) {
        return Json.at(object, "spec", "replicas").asLong(0);
    }

    private static long status(ObjectNode object, String field) {
        return Json.at(object, "status", field).asLong(0);
    }

    /** Returns the Pod template of a PodTemplate, a workload's spec or a CronJob's Job template. */
    private static JsonNode template(ObjectNode object) {
        if (object.has("template")) {
            return object.path("template");
        }
        return podOwner(object).path("template");
    }

    private static JsonNode podOwner(ObjectNode object) {
        JsonNode spec = object.path("spec");
        return spec.has("jobTemplate") ? Json.at(spec, "jobTemplate", "spec") : spec;
    }

    private static String containers(ObjectNode object, String field) {
        return Json.objectsAt(template(object), "spec", "containers").stream()
                .map(container -> container.path(field).asString(""))
                .collect(Collectors.joining(","));
    }

    private static String selector(ObjectNode object) {
        JsonNode selector = podOwner(object).path("selector");
        boolean plainLabels = object.path("kind").asString("").equals("ReplicationController");
        return plainLabels ? labels(selector) : expressions(selector);
    }

    static String expressions(JsonNode selector) {
        try {
            return CellFunction.orElse(LabelSelector.of(selector).toString(), CellFunction.NONE);
        } catch (IllegalArgumentException e) {
            return "<error>";
        }
    }

    static String labels(JsonNode labels) {
        String text =
                labels.properties().stream()
                        .map(label -> label.getKey() + "=" + label.getValue().asString(""))
                        .sorted()
                        .collect(Collectors.joining(","));
        return CellFunction.orElse(text, CellFunction.NONE);
    }

    /** Formats the controller reference as {@code deployment.apps/web}. */
    private static String controller(ObjectNode object) {
        return Json.objectsAt(object, "metadata", "ownerReferences").stream()
                .filter(owner -> owner.path("controller").asBoolean(false))
                .map(WorkloadCells::qualified)
                .findFirst()
                .orElse(CellFunction.NONE);
    }

    private static String qualified(ObjectNode owner) {
        String version = owner.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        String group = slash < 0 ? "" : "." + version.substring(0, slash);
        String kind = owner.path("kind").asString("").toLowerCase(Locale.ROOT);
        return kind + group + "/" + owner.path("name").asString("");
    }
}
