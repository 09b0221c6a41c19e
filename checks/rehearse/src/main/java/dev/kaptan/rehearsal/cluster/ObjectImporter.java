package dev.kaptan.rehearsal.cluster;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.judge.Workload;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Creates objects that were read from another cluster, or written by hand. */
final class ObjectImporter {

    /** What other objects need comes first. What could refuse the existing ones comes last. */
    private static final List<String> ORDER =
            List.of(
                    ObjectRef.CRD,
                    "Namespace",
                    "Node",
                    "PriorityClass",
                    "RuntimeClass",
                    "StorageClass",
                    "ServiceAccount",
                    "LimitRange",
                    "PersistentVolume",
                    "PersistentVolumeClaim",
                    "",
                    "ResourceQuota",
                    "MutatingAdmissionPolicyBinding",
                    "ValidatingAdmissionPolicyBinding");

    /** What describes the other cluster's own processes and addresses. */
    private static final Set<String> SKIPPED =
            Set.of(
                    "Event",
                    "Lease",
                    "Endpoints",
                    "EndpointSlice",
                    "IPAddress",
                    "ServiceCIDR",
                    "APIService",
                    "CSINode",
                    "VolumeAttachment",
                    "ComponentStatus",
                    "FlowSchema",
                    "PriorityLevelConfiguration",
                    "CertificateSigningRequest");

    private final ApiAccess api;
    private final Assumptions assumptions;
    private final String namespace;
    private final Set<String> volumes = new HashSet<>();
    private final Set<List<String>> customKinds = new HashSet<>();

    ObjectImporter(ApiAccess api, Assumptions assumptions, String namespace) {
        this.api = api;
        this.assumptions = assumptions;
        this.namespace = namespace;
    }

    /** Returns a line for each object that the server has refused. */
    List<String> create(List<Manifest> manifests) {
        var refused = new ArrayList<String>();
        manifests.stream()
                .filter(each -> !isDerived(each.object()))
                .sorted(
                        Comparator.comparing(each ->
                                ORDER.indexOf(ORDER.contains(each.kind()) ? each.kind() : "")))
                .forEach(each -> {
                    try {
                        create(each.object());
                    } catch (ApiException rejection) {
                        refused.add(
                                each.source()
                                        + ": "
                                        + new Transition.Rejection(
                                                        ObjectRef.of(each.object()),
                                                        String.valueOf(rejection.getMessage()),
                                                        List.of())
                                                .describe());
                    }
                });
        return refused;
    }

    /** Controllers create these again. An object without a UID was written by hand. */
    private static boolean isDerived(ObjectNode object) {
        var ref = ObjectRef.of(object);
        return !ClusterState.uid(object).isEmpty()
                && !ref.isCustom()
                && (SKIPPED.contains(ref.kind())
                        || ClusterState.isTerminating(object)
                        || (Workload.isManaged(object) && !ref.is("PersistentVolumeClaim"))
                        || Json.at(object, "metadata", "annotations")
                                .has("pv.kubernetes.io/provisioned-by")
                        || Json.text(object, "type").equals("kubernetes.io/service-account-token"));
    }

    private void create(ObjectNode given) {
        if (customKinds.contains(List.of(ObjectRef.of(given).group(), Json.text(given, "kind")))) {
            api.awaitServed(given);
            customKinds.remove(List.of(ObjectRef.of(given).group(), Json.text(given, "kind")));
        }
        var ref = api.place(given, namespace);
        var object = ApiAccess.placed(given, ref);
        var metadata = Json.ensureObject(object, "metadata");
        var managers = metadata.path("managedFields");
        metadata.remove(
                List.of(
                        "uid",
                        "resourceVersion",
                        "creationTimestamp",
                        "generation",
                        "ownerReferences",
                        "managedFields",
                        "selfLink"));
        var status = object.remove("status");
        if (!ref.isCustom()) {
            detach(
                    object,
                    ref,
                    status == null ? Json.object() : status,
                    !ClusterState.uid(given).isEmpty());
        }
        if (!ref.namespace().isEmpty()) {
            assumptions.addNamespace(ref.namespace(), null);
        }
        if (managers.isEmpty() && metadata.path("annotations").has("meta.helm.sh/release-name")) {
            api.apply(object, "helm");
            return;
        }
        try {
            api.create(object);
        } catch (ApiException rejection) {
            if (rejection.code() != HttpURLConnection.HTTP_CONFLICT) {
                throw rejection;
            }
            if (ref.is("Namespace") || ref.is("ServiceAccount")) {
                api.patch(object, "", object);
            }
        }
        if (!managers.isEmpty()) {
            // A creation makes its client the manager of all fields.
            var patch = Json.object();
            patch.putObject("metadata").set("managedFields", managers);
            api.patch(object, "", patch);
        }
    }

    /**
     * Removes what the other cluster has allocated.
     *
     * @param exported false for an object that was written by hand
     */
    private void detach(ObjectNode object, ObjectRef ref, JsonNode status, boolean exported) {
        var spec = Objects.requireNonNullElseGet(Json.objectAt(object, "spec"), Json::object);
        var annotations =
                Objects.requireNonNullElseGet(
                        Json.objectAt(object, "metadata", "annotations"), Json::object);
        switch (ref.kind()) {
            case ObjectRef.CRD ->
                    customKinds.add(
                            List.of(Json.text(spec, "group"), Json.text(spec, "names", "kind")));
            case "Node" -> {
                Json.ensureObject(object, "metadata", "labels").put(SimulatedNodes.LABEL, "true");
                spec.remove(List.of("podCIDR", "podCIDRs"));
                if (status instanceof ObjectNode fields) {
                    object.set("status", fields.retain("capacity", "allocatable"));
                }
            }
            case "PersistentVolume" -> {
                volumes.add(ref.name());
                Stream.ofNullable(Json.objectAt(spec, "claimRef"))
                        .forEach(claim -> claim.remove(List.of("uid", "resourceVersion")));
            }
            case "PersistentVolumeClaim" -> {
                annotations.remove(
                        annotations.propertyNames().stream()
                                .filter(key ->
                                        key.matches("(pv|volume(\\.beta)?)\\.kubernetes\\.io/.*"))
                                .toList());
                if (exported && !volumes.contains(Json.text(spec, "volumeName"))) {
                    spec.remove(List.of("volumeName", "dataSource", "dataSourceRef"));
                }
            }
            case "Service" -> {
                spec.remove(List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy"));
                if (exported && !Json.text(spec, "clusterIP").equals("None")) {
                    spec.remove("clusterIP");
                }
            }
            case "Job" -> {
                if (!spec.path("manualSelector").asBoolean(false)) {
                    spec.remove("selector");
                    Stream.of(
                                    Json.objectAt(object, "metadata", "labels"),
                                    Json.objectAt(spec, "template", "metadata", "labels"))
                            .filter(Objects::nonNull)
                            .forEach(labels ->
                                    labels.remove(
                                            List.of(
                                                    "controller-uid",
                                                    "batch.kubernetes.io/controller-uid")));
                }
            }
            case "Pod" ->
                    spec.remove(
                            List.of(
                                    "nodeName",
                                    "priority",
                                    "preemptionPolicy",
                                    "ephemeralContainers"));
            default -> {}
        }
    }
}
