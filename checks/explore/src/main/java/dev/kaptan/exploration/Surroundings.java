package dev.kaptan.exploration;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.MissingKind;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.manifest.AssumedKind;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.NodeRequirements;
import dev.kaptan.observation.state.ObjectState;
import dev.kaptan.observation.timeline.ObjectFields;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster and the samples of an exploration. A first run may show that they do not suit the
 * operator, and is then repeated in others (ADR 129).
 *
 * @param given the objects of the set-up that the user has given
 * @param nodes the number of simulated nodes
 * @param requirements those that the nodes meet
 * @param assumptions a sentence for each thing that the user has not given
 * @param leftOut the reason for each sample that is not explored
 */
record Surroundings(
        OperatorManifests manifests,
        List<Manifest> given,
        int nodes,
        NodeRequirements requirements,
        List<String> assumptions,
        List<String> leftOut) {

    /** Enough for the usual quorum, and then for two of them beside each other. */
    private static final int NODES_PER_STEP = 3;

    private static final int MAX_NODES = 9;

    /** The scheduler's reasons that a further node would remove. */
    private static final Pattern CROWDED =
            Pattern.compile("anti-affinity|Insufficient (cpu|memory)|free ports|Too many pods");

    /** Another value would take the nodes from the Pods that already run. */
    private static final Set<String> ARCHITECTURE_LABELS =
            Set.of("kubernetes.io/arch", "beta.kubernetes.io/arch");

    Surroundings(OperatorManifests manifests, int nodes) {
        this(manifests, manifests.setup(), nodes, NodeRequirements.NONE, List.of(), List.of());
    }

    /**
     * Returns surroundings in which the operator may get further, or these. A sample is given up
     * only if the cluster lacks nothing.
     *
     * @param simulated whether the nodes can be changed
     */
    Surroundings adaptedTo(FirstRun first, boolean simulated) {
        var state = first.run().state();
        var next = this;
        for (var kind : first.missingKinds()) {
            next = next.withCrd(kind);
        }
        for (var claim : ofKind(state, "PersistentVolumeClaim").toList()) {
            next = next.withStorageClassOf(claim, state);
        }
        if (!first.wrote() || !first.problems().isEmpty()) {
            for (var secret : MissingSecrets.of(manifests.samples(), first)) {
                next = next.withSecret(secret, state);
            }
        }
        if (simulated) {
            next = next.withNodesFor(state);
        }
        return !next.equals(this) || first.unusableSamples().isEmpty()
                ? next
                : new Surroundings(
                        manifests.without(first.unusableSamples().keySet()),
                        given,
                        nodes,
                        requirements,
                        assumptions,
                        joined(leftOut, first.unusableSamples().values()));
    }

    private static Stream<ObjectNode> ofKind(FinalState state, String kind) {
        return state.all().filter(each -> each.kind().equals(kind)).map(ObjectState::object);
    }

    private static <T> List<T> joined(List<T> first, Collection<T> more) {
        return Stream.concat(first.stream(), more.stream()).distinct().toList();
    }

    /** Replaces an earlier assumption about the object, but nothing that the user has given. */
    private Surroundings withObject(ObjectNode object, String assumption) {
        var manifest = new Manifest("an assumed " + Json.text(object, "kind"), object);
        return manifest.among(manifests.crds()) != null || manifest.among(given) != null
                ? this
                : new Surroundings(
                        manifests.adding(List.of(manifest)),
                        given,
                        nodes,
                        requirements,
                        joined(assumptions, List.of(assumption)),
                        leftOut);
    }

    /** The operator may have created it after its first attempt to read it. */
    private Surroundings withSecret(ObjectNode secret, FinalState state) {
        var name = ObjectFields.describe(secret);
        return state.all().anyMatch(each -> each.name().equals(name) && each.creations() > 0)
                ? this
                : withObject(secret, name + " exists, with placeholders as values.");
    }

    private Surroundings withCrd(MissingKind missing) {
        var kind = new AssumedKind(missing.group(), missing.version(), missing.kind());
        return kind.isPossible() ? withObject(kind.crd(), kind.describe()) : this;
    }

    private Surroundings withStorageClassOf(ObjectNode claim, FinalState state) {
        var name = Json.text(claim, "spec", "storageClassName");
        if (name.isEmpty()
                || name.equals("standard")
                || state.contains("StorageClass " + name)
                || !Json.text(claim, "status", "phase").equals("Pending")) {
            return this;
        }
        var type = Json.object().put("apiVersion", "storage.k8s.io/v1").put("kind", "StorageClass");
        type.putObject("metadata").put("name", name);
        type.put("provisioner", "kaptan.dev/directory")
                .put("volumeBindingMode", "WaitForFirstConsumer")
                .put("allowVolumeExpansion", true);
        return withObject(type, "StorageClass/%s exists.".formatted(name));
    }

    private Surroundings withNodesFor(FinalState state) {
        var pending =
                ofKind(state, "Pod").filter(each -> !whyUnschedulable(each).isEmpty()).toList();
        var all =
                Stream.concat(
                                pending.stream().map(each -> each.path("spec")),
                                ofKind(state, "DaemonSet")
                                        .filter(each ->
                                                Json.at(each, "status", "desiredNumberScheduled")
                                                                .asInt(0)
                                                        == 0)
                                        .map(each -> Json.at(each, "spec", "template", "spec")))
                        .map(NodeRequirements::of)
                        .map(each -> each.withoutLabels(ARCHITECTURE_LABELS))
                        .reduce(requirements, NodeRequirements::and);
        boolean crowded =
                nodes < MAX_NODES
                        && pending.stream()
                                .anyMatch(each -> CROWDED.matcher(whyUnschedulable(each)).find());
        int count = crowded ? (nodes / NODES_PER_STEP + 1) * NODES_PER_STEP : nodes;
        var sentences = new ArrayList<>(assumptions);
        if (crowded) {
            sentences.remove(nodeCount(nodes));
            sentences.add(nodeCount(count));
        }
        return new Surroundings(
                manifests, given, count, all, joined(sentences, all.describe()), leftOut);
    }

    private static String nodeCount(int count) {
        return "There are %d nodes.".formatted(count);
    }

    private static String whyUnschedulable(ObjectNode pod) {
        return Json.objectsAt(pod, "status", "conditions").stream()
                .filter(each -> Json.text(each, "reason").equals("Unschedulable"))
                .map(each -> Json.text(each, "message"))
                .collect(Collectors.joining());
    }

    /** Lets the nodes of a new cluster meet the requirements, and returns it. */
    TestCluster prepare(TestCluster cluster) {
        try {
            if (!requirements.isEmpty()) {
                cluster.awaitComponents();
                for (var node : Json.objectsAt(cluster.gateway().get("/api/v1/nodes"), "items")) {
                    cluster.gateway()
                            .send(
                                    "PATCH",
                                    "/api/v1/nodes/%s/status"
                                            .formatted(Json.text(node, "metadata", "name")),
                                    "application/merge-patch+json",
                                    requirements.patchFor(node).toString());
                }
            }
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }
}
