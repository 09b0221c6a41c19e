package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The objects of a cluster at one time. Nothing may change them. */
public final class ClusterState {

    /** Marks an object that the rehearsal has supplied. */
    public static final String ASSUMED = "kaptan.dev/assumed";

    /** The annotations that make an object a hook. */
    public static final List<String> HOOKS = List.of("helm.sh/hook", "argocd.argoproj.io/hook");

    private final SortedMap<ObjectRef, ObjectNode> objects;
    private final Map<String, String> warnings;
    private final @Nullable Observation observation;
    private final Map<String, List<ObjectNode>> byOwner = new HashMap<>();

    /**
     * @param warnings the message of each object's last Warning Event, by its UID
     */
    public ClusterState(Collection<ObjectNode> all, Map<String, String> warnings) {
        this(all, warnings, null);
    }

    private ClusterState(
            Collection<ObjectNode> all,
            Map<String, String> warnings,
            @Nullable Observation observation) {
        this.observation = observation;
        objects = new TreeMap<>();
        all.forEach(each -> objects.put(ObjectRef.of(each), each));
        this.warnings = Map.copyOf(warnings);
        for (var each : objects.values()) {
            byOwner.computeIfAbsent(Json.text(controllerOf(each), "uid"), any -> new ArrayList<>())
                    .add(each);
        }
    }

    public ClusterState with(Observation seen) {
        return new ClusterState(objects.values(), warnings, seen);
    }

    /** See {@link Observation#withLastingFiles}. */
    public ClusterState withLastingFiles(Map<String, Map<String, String>> earlier) {
        return observation == null ? this : with(observation.withLastingFiles(earlier));
    }

    /** Returns null if the Pods are simulated. */
    public @Nullable Observation observation() {
        return observation;
    }

    /** Returns whether a Pod of a workload has tried in vain to reach another host. */
    boolean isBlocked(Workload workload) {
        return observation != null
                && podsOf(workload).stream()
                        .anyMatch(each ->
                                observation.blocked().contains(Json.text(each, "status", "podIP")));
    }

    public static String uid(JsonNode object) {
        return Json.text(object, "metadata", "uid");
    }

    /** Returns the owner reference to an object's controller, or a missing node. */
    public static JsonNode controllerOf(JsonNode object) {
        return Json.at(object, "metadata", "ownerReferences")
                .valueStream()
                .filter(each -> each.path("controller").asBoolean(false))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    public static boolean isTerminating(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }

    public static boolean isAssumed(JsonNode object) {
        return Json.at(object, "metadata", "annotations").has(ASSUMED);
    }

    /** Returns whether Helm or Argo CD runs an object as a hook. */
    public static boolean isHook(JsonNode object) {
        return HOOKS.stream().anyMatch(Json.at(object, "metadata", "annotations")::has);
    }

    /** Returns a condition of an object's status, or a missing node. */
    public static JsonNode condition(JsonNode object, String type) {
        return Json.at(object, "status", "conditions")
                .valueStream()
                .filter(each -> Json.text(each, "type").equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    public static boolean hasCondition(JsonNode object, String type) {
        return Json.text(condition(object, type), "status").equals("True");
    }

    /** Returns whether a Pod has neither ended nor been deleted. */
    public static boolean isActive(JsonNode pod) {
        return !isTerminating(pod)
                && !Json.text(pod, "status", "phase").matches("Succeeded|Failed");
    }

    public @Nullable ObjectNode get(ObjectRef ref) {
        return objects.get(ref);
    }

    /** Returns all objects, sorted by kind and name. */
    public Map<ObjectRef, ObjectNode> objects() {
        return Collections.unmodifiableMap(objects);
    }

    /** Returns the objects of a built-in kind. */
    public List<ObjectNode> ofKind(String kind) {
        return objects
                .subMap(new ObjectRef("", kind, "", ""), new ObjectRef("", kind + '\0', "", ""))
                .entrySet()
                .stream()
                .filter(each -> !each.getKey().isCustom())
                .map(Map.Entry::getValue)
                .toList();
    }

    public List<Workload> workloads() {
        return objects.values().stream()
                .flatMap(each -> Stream.ofNullable(Workload.of(each)))
                .toList();
    }

    @Nullable Workload workload(ObjectRef ref) {
        var object = get(ref);
        return object == null ? null : Workload.of(object);
    }

    /** Returns the Pods of a workload, also those of its ReplicaSets. */
    public List<ObjectNode> podsOf(Workload workload) {
        return Stream.concat(
                        Stream.of(workload.object()),
                        owned(workload.object())
                                .flatMap(each -> Stream.concat(Stream.of(each), owned(each))))
                .filter(each -> ObjectRef.of(each).is("Pod"))
                .toList();
    }

    Stream<ObjectNode> owned(JsonNode owner) {
        return uid(owner).isEmpty()
                ? Stream.empty()
                : byOwner.getOrDefault(uid(owner), List.of()).stream();
    }

    /** Returns the message of an object's last Warning Event; empty if it has none. */
    public String warning(JsonNode object) {
        return warnings.getOrDefault(uid(object), "");
    }

    /** Returns the CRD of a custom resource, or null. */
    public @Nullable ObjectNode crdOf(ObjectRef ref) {
        return ofKind(ObjectRef.CRD).stream()
                .filter(each -> defines(each, ref))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a CRD defines the kind of an object. */
    public static boolean defines(JsonNode crd, ObjectRef ref) {
        return Json.text(crd, "spec", "group").equals(ref.group())
                && Json.text(crd, "spec", "names", "kind").equals(ref.kind());
    }
}
