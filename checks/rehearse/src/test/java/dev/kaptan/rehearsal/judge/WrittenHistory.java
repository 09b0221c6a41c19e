package dev.kaptan.rehearsal.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.observation.manifest.Manifest;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An upgrade that a test writes down, to judge it without a cluster. */
abstract class WrittenHistory {

    static final String READY = "conditions: [{type: Ready, status: 'True'}]";
    static final String CONTAINER =
            "containers: [{name: main, ports: [{name: http, protocol: TCP}]}]";

    List<ObjectNode> before = List.of();
    final List<Transition.Change> changes = new ArrayList<>();
    final List<Transition.Rejection> rejections = new ArrayList<>();
    final Map<ObjectRef, Transition.Comparison> installsBefore = new HashMap<>();
    final Map<ObjectRef, Transition.Comparison> installsAfter = new HashMap<>();
    List<ObjectNode> replaced = List.of();
    boolean hasOperator;

    /** What the new chart has in its crds/ folder. */
    final List<ObjectNode> crdFolder = new ArrayList<>();

    Provenance provenance = Provenance.UNKNOWN;
    Map<ObjectRef, List<String>> assumptions = Map.of();

    static ObjectNode object(String apiVersion, String kind, String name, String fields) {
        var object =
                Yaml.parseObject(
                        ("# YAML\n{apiVersion: %s, kind: %s, %s}"
                                        .formatted(apiVersion, kind, fields))
                                .getBytes(UTF_8));
        Json.ensureObject(object, "metadata")
                .put("name", name)
                .put("namespace", kind.startsWith("Cluster") ? "" : "default")
                .put("uid", kind + name);
        return object;
    }

    static ObjectNode workload(String kind, int replicas, int ready, String template) {
        return object(
                "apps/v1",
                kind,
                "web",
                "spec: {replicas: %d, template: {%s}}, status: {replicas: %1$d, updatedReplicas: %1$d, readyReplicas: %d}"
                        .formatted(replicas, template, ready));
    }

    static ObjectNode deployment(String template) {
        return workload("Deployment", 1, 1, template);
    }

    static ObjectNode pod(String name, String spec, String status) {
        return object(
                "v1",
                "Pod",
                name,
                "metadata: {labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, uid: Deploymentweb, controller: true}]}, spec: {%s}, status: {%s}"
                        .formatted(spec, status));
    }

    static ObjectNode readyPod(String name) {
        return pod(name, CONTAINER, READY);
    }

    static ObjectNode waitingPod(String name, String message) {
        return pod(
                name,
                CONTAINER,
                "containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError, message: '%s'}}}]"
                        .formatted(message));
    }

    static ObjectNode service(String target) {
        return object(
                "v1",
                "Service",
                "web",
                "spec: {selector: {app: web}, ports: [{port: 80, protocol: TCP, targetPort: %s}]}"
                        .formatted(target));
    }

    static ObjectNode secret(String name, String data) {
        return object("v1", "Secret", name, "data: {%s}".formatted(data));
    }

    void given(ObjectNode... objects) {
        before = List.of(objects);
    }

    void write(ObjectNode... objects) {
        Stream.of(objects)
                .forEach(each -> changes.add(new Transition.Change(ObjectRef.of(each), each)));
    }

    void delete(ObjectNode object) {
        changes.add(new Transition.Change(ObjectRef.of(object), null));
    }

    Transition.Side side(
            Collection<ObjectNode> objects, Map<ObjectRef, Transition.Comparison> installs) {
        var manifests =
                objects.stream()
                        .filter(each -> !hasOperator)
                        .collect(
                                Collectors.toMap(
                                        ObjectRef::of, each -> new Manifest("app.yaml", each)));
        return new Transition.Side(manifests, new ClusterState(objects, Map.of()), installs);
    }

    /** Returns each finding as one line. */
    List<String> findings() {
        var objects = new HashMap<ObjectRef, ObjectNode>();
        before.forEach(each -> objects.put(ObjectRef.of(each), each));
        changes.forEach(each -> objects.compute(each.ref(), (ref, old) -> each.object()));
        var old = side(before, installsBefore);
        var next = side(objects.values(), installsAfter);
        crdFolder.forEach(each ->
                next.manifests()
                        .put(ObjectRef.of(each), new Manifest(Transition.CRD_FOLDER, each)));
        replaced.forEach(each -> objects.put(ObjectRef.of(each), each));
        return UpgradeJudge.judge(
                        new Transition(
                                old.state(),
                                old,
                                changes,
                                new Transition.Attempt(rejections.isEmpty(), rejections),
                                next,
                                new ClusterState(objects.values(), Map.of()),
                                assumptions,
                                provenance,
                                hasOperator))
                .stream()
                .map(each ->
                        "%s %s%s: %s"
                                .formatted(
                                        each.verdict().id(),
                                        each.object(),
                                        each.warning() ? "?" : "",
                                        Stream.concat(
                                                        each.cause().stream(),
                                                        each.details().stream())
                                                .collect(Collectors.joining(" "))))
                .toList();
    }

    /** Returns the verdict and object of each finding, with a question mark for a warning. */
    List<String> headings() {
        return findings().stream().map(each -> each.substring(0, each.indexOf(':'))).toList();
    }
}
