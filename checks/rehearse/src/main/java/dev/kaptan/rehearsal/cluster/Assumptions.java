package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.observation.manifest.AssumedKind;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.PodReferences;
import dev.kaptan.rehearsal.judge.Workload;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Supplies what a real cluster has and a new one lacks, and lists it. Only {@link #withdraw} and
 * {@link #addNamespace} are thread-safe.
 */
final class Assumptions {

    private static final ObjectRef DEFAULT_CLASS =
            new ObjectRef("storage.k8s.io", "StorageClass", "", "standard");
    private static final String PROVISIONER = "kaptan.dev/directory";

    private final ApiAccess api;

    /** Each assumption, with the first object that has needed it. */
    private final Map<String, ObjectRef> made = Collections.synchronizedMap(new LinkedHashMap<>());

    /**
     * The supplied objects that make way for those of a manifest, by resource, namespace and name.
     */
    private final Map<List<String>, ObjectNode> yielding = new ConcurrentHashMap<>();

    private final Set<ObjectRef> supplied = new HashSet<>();

    /** The objects that have existed, or that a manifest has. If one is missing, that is real. */
    private final Set<ObjectRef> known = new HashSet<>();

    /** The kinds of which the user has given all objects. */
    private final Set<String> describedKinds = new HashSet<>();

    /** The arguments and variables of the Jobs that have a ServiceAccount of their own. */
    private final Set<String> jobArguments = new HashSet<>();

    /** The names of what other releases of the repository, or their operators, create. */
    private final Set<String> provided;

    private final NodeAssumptions nodes;
    private boolean running;

    /**
     * @param mayAddNodes false beside a real node
     */
    Assumptions(ApiAccess api, Set<String> provided, boolean mayAddNodes) {
        this.api = api;
        this.provided = provided;
        nodes = new NodeAssumptions(api, made::putIfAbsent, mayAddNodes);
    }

    Map<String, ObjectRef> made() {
        synchronized (made) {
            return new LinkedHashMap<>(made);
        }
    }

    /** Sets whether the version is known to run, so that whatever its Pods refer to must exist. */
    void setRunning(boolean knownToRun) {
        running = knownToRun;
    }

    boolean isRunning() {
        return running;
    }

    void know(ObjectRef ref) {
        known.add(ref);
    }

    /** Takes note of a stored object. A hook may be gone before anything misses what it creates. */
    void observe(ObjectNode object) {
        var ref = ObjectRef.of(object);
        if (!ClusterState.isAssumed(object)) {
            know(ref);
        }
        var spec = Json.at(object, "spec", "template", "spec");
        if (ref.is("Job") && !Json.text(spec, "serviceAccountName").matches("|default")) {
            for (var container : PodReferences.containers(spec)) {
                Stream.of("command", "args")
                        .forEach(field -> jobArguments.addAll(Json.strings(container.path(field))));
                container
                        .path("env")
                        .forEach(variable -> jobArguments.add(Json.text(variable, "value")));
            }
        }
    }

    void describe(String kind) {
        describedKinds.add(kind);
    }

    /** Adds a default StorageClass, unless the cluster has one. */
    void addDefaultClass(ClusterState state) {
        var annotation = "storageclass.kubernetes.io/is-default-class";
        if (state.get(DEFAULT_CLASS) == null
                && state.ofKind("StorageClass").stream()
                        .noneMatch(each ->
                                Json.text(each, "metadata", "annotations", annotation)
                                        .equals("true"))) {
            var object = storageClass(DEFAULT_CLASS);
            Json.ensureObject(object, "metadata", "annotations").put(annotation, "true");
            create(object, true);
        }
    }

    /**
     * Supplies the CRD of a kind, or a further version of a supplied one, and waits until it is
     * served.
     *
     * @return false if the kind is really missing: a manifest has its CRD, or had it
     */
    boolean addKind(AssumedKind kind, ObjectRef neededBy, ClusterState state) {
        var ref = new ObjectRef(kind.group(), kind.kind(), "", "");
        var probe =
                Json.object()
                        .put("apiVersion", kind.group() + "/" + kind.version())
                        .put("kind", kind.kind());
        var existing = state.crdOf(ref);
        var crd = kind.crd();
        if (!kind.isPossible()
                || api.resource(probe) != null
                || (existing == null
                        ? known.contains(ObjectRef.of(crd))
                        : !ClusterState.isAssumed(existing))) {
            return false;
        }
        if (existing != null) {
            Json.objectsAt(crd, "spec", "versions").getFirst().put("storage", false);
            crd.withArray("/spec/versions").addAll(Json.objectsAt(existing, "spec", "versions"));
        }
        if (!create(crd, false)) {
            return false;
        }
        made.putIfAbsent(kind.describe(), neededBy);
        api.awaitServed(probe);
        return true;
    }

    /** Creates a namespace unless it exists. */
    void addNamespace(String name, @Nullable ObjectRef neededBy) {
        try {
            api.create(ApiAccess.newObject(new ObjectRef("", "Namespace", "", name)));
            if (neededBy != null) {
                made.putIfAbsent("Namespace/%s exists.".formatted(name), neededBy);
            }
        } catch (ApiException existsOrInvalid) {
            // A request for an object in it gets the error.
        }
    }

    /**
     * Deletes a supplied object that a tool is about to read or write. It returns if it is still
     * needed.
     */
    void withdraw(String resource, String namespace, String name) {
        var object = yielding.remove(List.of(resource, namespace, name));
        if (object != null) {
            api.delete(object);
        }
    }

    /** Supplies what is missing in a state, and returns whether anything was. */
    boolean supply(ClusterState state) {
        var missing = new LinkedHashMap<ObjectRef, ObjectNode>();
        var workloads = state.workloads();
        for (var workload : workloads) {
            addClass(
                    new ObjectRef(
                            "scheduling.k8s.io",
                            "PriorityClass",
                            "",
                            Json.text(workload.podSpec(), "priorityClassName")),
                    workload.ref(),
                    state,
                    ref -> missing.put(ref, ApiAccess.newObject(ref).put("value", 1000)));
            addClass(
                    new ObjectRef(
                            "node.k8s.io",
                            "RuntimeClass",
                            "",
                            Json.text(workload.podSpec(), "runtimeClassName")),
                    workload.ref(),
                    state,
                    ref -> missing.put(ref, ApiAccess.newObject(ref).put("handler", "runc")));
            addReferences(workload, state, missing);
        }
        for (var claim : state.ofKind("PersistentVolumeClaim")) {
            addStorage(claim, state, missing);
        }
        boolean changed = false;
        for (var object : missing.values()) {
            changed |=
                    create(
                            object,
                            !ObjectRef.of(object).kind().startsWith("PersistentVolume")
                                    && !isGenerated(ObjectRef.of(object), state));
        }
        return changed || nodes.supply(state, !describedKinds.contains("Node"), running);
    }

    private void addClass(
            ObjectRef ref, ObjectRef neededBy, ClusterState state, Consumer<ObjectRef> add) {
        if (!ref.name().isEmpty()
                && state.get(ref) == null
                && !known.contains(ref)
                && (running || supplied.contains(ref) || !describedKinds.contains(ref.kind()))) {
            made.putIfAbsent(ref + " exists.", neededBy);
            add.accept(ref);
        }
    }

    private void addStorage(
            ObjectNode claim, ClusterState state, Map<ObjectRef, ObjectNode> missing) {
        var own = ObjectRef.of(claim);
        var type =
                new ObjectRef(
                        DEFAULT_CLASS.group(),
                        DEFAULT_CLASS.kind(),
                        "",
                        Json.text(claim, "spec", "storageClassName"));
        var existing = state.get(type);
        if (type.equals(DEFAULT_CLASS) && existing != null && ClusterState.isAssumed(existing)) {
            made.putIfAbsent("A default StorageClass exists, and allows volume expansion.", type);
        }
        if (!Json.text(claim, "status", "phase").equals("Pending")
                || ClusterState.isTerminating(claim)) {
            return;
        }
        addClass(type, own, state, ref -> missing.put(ref, storageClass(ref)));
        var provisioner =
                Json.text(
                        claim,
                        "metadata",
                        "annotations",
                        "volume.kubernetes.io/storage-provisioner");
        var volume = new ObjectRef("", "PersistentVolume", "", "pvc-" + ClusterState.uid(claim));
        if (!provisioner.isEmpty() && state.get(volume) == null) {
            made.putIfAbsent("Volumes of %s are provisioned.".formatted(type), type);
            missing.put(volume, volumeFor(claim, volume));
        }
    }

    private static ObjectNode storageClass(ObjectRef ref) {
        return ApiAccess.newObject(ref)
                .put("provisioner", PROVISIONER)
                .put("volumeBindingMode", "WaitForFirstConsumer")
                .put("allowVolumeExpansion", true);
    }

    private static ObjectNode volumeFor(ObjectNode claim, ObjectRef ref) {
        var volume = ApiAccess.newObject(ref);
        var spec = volume.putObject("spec");
        Stream.of("accessModes", "volumeMode", "storageClassName")
                .forEach(field -> spec.set(field, Json.at(claim, "spec", field)));
        spec.set("capacity", Json.at(claim, "spec", "resources", "requests"));
        spec.putObject("hostPath").put("path", "/var/lib/simulated/" + ref.name());
        spec.putObject("claimRef")
                .put("namespace", ObjectRef.of(claim).namespace())
                .put("name", ObjectRef.of(claim).name())
                .put("uid", ClusterState.uid(claim));
        return volume;
    }

    /** A hook that lacks an object fails the install, which so cannot be known to have worked. */
    private void addReferences(
            Workload workload, ClusterState state, Map<ObjectRef, ObjectNode> missing) {
        for (var use : PodReferences.of(workload.ref(), workload.podSpec())) {
            var ref = use.object();
            var existing = state.get(ref);
            boolean lacksKey =
                    existing != null
                            && ClusterState.isAssumed(existing)
                            && !use.key().isEmpty()
                            && !existing.path("data").has(use.key());
            if (use.optional()
                    || ref.name().equals("kube-root-ca.crt")
                    || (existing != null && !lacksKey)) {
                continue;
            }
            if (isGenerated(ref, state)) {
                made.putIfAbsent("A Job or an operator creates %s.".formatted(ref), workload.ref());
            } else if (!known.contains(ref)
                    && (provided.contains(ref.name())
                            || (running && !ClusterState.isHook(workload.object()))
                            || (existing == null && supplied.contains(ref)))) {
                made.putIfAbsent(ref + " exists.", workload.ref());
            } else {
                continue;
            }
            var object = missing.computeIfAbsent(ref, Assumptions::placeholder);
            if (!use.key().isEmpty()) {
                Json.ensureObject(object, "data").put(use.key(), "");
            }
        }
    }

    private static ObjectNode placeholder(ObjectRef ref) {
        var object = ApiAccess.newObject(ref);
        if (ref.is("PersistentVolumeClaim")) {
            object.set(
                    "spec",
                    Json.parse(
                            "{\"accessModes\":[\"ReadWriteMany\"],\"resources\":{\"requests\":{\"storage\":\"1Gi\"}}}"));
        }
        return object;
    }

    /**
     * Returns whether a custom resource, or a Job with its own permissions, names a Secret or
     * ConfigMap.
     */
    private boolean isGenerated(ObjectRef ref, ClusterState state) {
        if (!ref.is("Secret") && !ref.is("ConfigMap")) {
            return false;
        }
        var name = Pattern.compile("(?<![\\w./-])" + Pattern.quote(ref.name()) + "(?![\\w./-])");
        var kind = ref.kind().toLowerCase(Locale.ROOT);
        return state.objects().entrySet().stream()
                        .filter(each ->
                                each.getKey().isCustom()
                                        && each.getKey().namespace().equals(ref.namespace()))
                        .anyMatch(each ->
                                (each.getKey().kind().endsWith(ref.kind())
                                                && name.matcher(each.getValue().toString()).find())
                                        || ObjectFields.of(each.getValue()).entrySet().stream()
                                                .anyMatch(field ->
                                                        field.getKey()
                                                                        .toLowerCase(Locale.ROOT)
                                                                        .endsWith(kind + "name")
                                                                && name.matcher(field.getValue())
                                                                        .find()))
                || jobArguments.stream().anyMatch(text -> name.matcher(text).find());
    }

    private boolean create(ObjectNode object, boolean yields) {
        var ref = ObjectRef.of(object);
        Json.ensureObject(object, "metadata", "annotations").put(ClusterState.ASSUMED, "true");
        try {
            try {
                api.create(object);
            } catch (ApiException exists) {
                if (exists.code() != HttpURLConnection.HTTP_CONFLICT) {
                    throw exists;
                }
                api.patch(object, "", object);
            }
        } catch (ApiException refused) {
            return false; // such as an invalid name, which no cluster has
        }
        supplied.add(ref);
        var resource = api.resource(object);
        if (yields && resource != null) {
            yielding.put(List.of(Json.text(resource, "name"), ref.namespace(), ref.name()), object);
        }
        return true;
    }
}
