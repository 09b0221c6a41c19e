package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * An object that stands for Pods, and that no built-in controller manages.
 *
 * @param ref what a finding names. For the trial run of a CronJob, that is the CronJob
 */
public record Workload(ObjectRef ref, ObjectNode object) {

    /** On the Job of a trial run, names its CronJob. */
    public static final String TRIAL_OF = "kaptan.dev/trial-of";

    private static final Set<String> KINDS =
            Set.of(
                    "Deployment",
                    "StatefulSet",
                    "DaemonSet",
                    "ReplicaSet",
                    "ReplicationController",
                    "Job",
                    "Pod");

    /** Returns null for any other object. */
    public static @Nullable Workload of(ObjectNode object) {
        var ref = ObjectRef.of(object);
        if (!KINDS.contains(ref.kind()) || ref.isCustom() || isManaged(object)) {
            return null;
        }
        var cronJob = Json.text(object, "metadata", "annotations", TRIAL_OF);
        return new Workload(
                cronJob.isEmpty()
                        ? ref
                        : new ObjectRef("batch", "CronJob", ref.namespace(), cronJob),
                object);
    }

    /** Returns whether a built-in controller creates an object again from its owner. */
    public static boolean isManaged(JsonNode object) {
        return Json.text(ClusterState.controllerOf(object), "apiVersion")
                .matches("(apps/|batch/)?v1");
    }

    public JsonNode podSpec() {
        return ref.is("Pod") ? object.path("spec") : Json.at(object, "spec", "template", "spec");
    }

    /** Returns whether its Pods run until they are deleted, and are then replaced. */
    public boolean isReplicated() {
        return !ref.kind().matches("Job|CronJob|Pod");
    }

    public int replicas() {
        return Json.at(object, "spec", "replicas").asInt(1);
    }

    /** Returns whether the rollout or the Job has ended well, or the user has stopped it. */
    public boolean isDone() {
        var spec = object.path("spec");
        return switch (ref.kind()) {
            case "Pod" ->
                    ClusterState.hasCondition(object, "Ready")
                            || Json.text(object, "status", "phase").equals("Succeeded");
            case "Job", "CronJob" ->
                    ClusterState.hasCondition(object, "Complete")
                            || spec.path("suspend").asBoolean(false);
            case "Deployment" ->
                    spec.path("paused").asBoolean(false)
                            || (count("updatedReplicas") == replicas()
                                    && count("replicas") == replicas()
                                    && count("readyReplicas") == replicas());
            case "StatefulSet" ->
                    count("readyReplicas") == replicas()
                            && (isOnDelete()
                                    || count("updatedReplicas")
                                            >= replicas()
                                                    - Json.at(
                                                                    spec,
                                                                    "updateStrategy",
                                                                    "rollingUpdate",
                                                                    "partition")
                                                            .asInt(0));
            case "DaemonSet" ->
                    count("numberReady") == count("desiredNumberScheduled")
                            && (isOnDelete()
                                    || count("updatedNumberScheduled")
                                            == count("desiredNumberScheduled"));
            default -> count("readyReplicas") == replicas();
        };
    }

    private boolean isOnDelete() {
        return Json.text(object, "spec", "updateStrategy", "type").equals("OnDelete");
    }

    private int count(String field) {
        return Json.at(object, "status", field).asInt(0);
    }

    /** Returns a value that changes when a rollout advances, but not when a container restarts. */
    public List<Object> progress() {
        return List.of(
                ref,
                isDone(),
                count("replicas"),
                count("updatedReplicas"),
                count("readyReplicas"),
                count("updatedNumberScheduled"),
                count("numberReady"),
                count("succeeded"));
    }
}
