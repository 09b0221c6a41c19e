package dev.kaptan.standalone.config.manifests;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides whether deleting an object would destroy data that its manifest cannot bring back. It
 * serves one pass.
 */
final class DataHolders {

    private record Type(String apiVersion, String kind) {

        boolean matches(HasMetadata object) {
            return kind.equals(object.getKind())
                    && ApiVersionUtil.trimGroup(apiVersion)
                            .equals(ApiVersionUtil.trimGroup(object.getApiVersion()));
        }
    }

    private static final Type CRD = new Type("apiextensions.k8s.io/v1", "CustomResourceDefinition");
    private static final List<Type> WITH_DATA =
            List.of(
                    new Type("v1", "Namespace"),
                    new Type("v1", "PersistentVolumeClaim"),
                    new Type("v1", "PersistentVolume"),
                    new Type("snapshot.storage.k8s.io/v1", "VolumeSnapshot"),
                    new Type("snapshot.storage.k8s.io/v1", "VolumeSnapshotContent"),
                    CRD);
    private static final List<Type> FILLED =
            List.of(new Type("v1", "Secret"), new Type("v1", "ConfigMap"));

    /** Its claims are ephemeral volumes, which every rollout deletes too. */
    private static final Type POD = new Type("v1", "Pod");

    private final ObjectFinder finder;

    /** What each object owns that holds data, directly or through others, by its UID. */
    private @Nullable Map<String, String> owned;

    DataHolders(ObjectFinder finder) {
        this.finder = finder;
    }

    /** Returns why an object must be kept, as a clause about it, or null if it may be deleted. */
    @Nullable String reasonToKeep(GenericKubernetesResource object) {
        if (WITH_DATA.stream().anyMatch(type -> type.matches(object))) {
            return "holds data";
        }
        if (FILLED.stream().anyMatch(type -> type.matches(object)) && hasDataOfOthers(object)) {
            return "holds data that no file has set";
        }
        var dependent = owned().get(object.getMetadata().getUid());
        if (dependent != null) {
            return "owns " + dependent;
        }
        return !object.getFinalizers().isEmpty() && isCustom(object)
                ? "has a finalizer that may delete data"
                : null;
    }

    private static boolean hasDataOfOthers(GenericKubernetesResource object) {
        return object.getMetadata().getManagedFields().stream()
                .filter(entry ->
                        !ManifestApplier.FIELD_MANAGER.equals(entry.getManager())
                                && entry.getFieldsV1() != null)
                .flatMap(entry -> entry.getFieldsV1().getAdditionalProperties().keySet().stream())
                .anyMatch(Set.of("f:data", "f:binaryData", "f:stringData")::contains);
    }

    private boolean isCustom(GenericKubernetesResource object) {
        var resource =
                Objects.requireNonNull(finder.resource(object.getApiVersion(), object.getKind()));
        var name = resource.getName() + "." + ApiVersionUtil.trimGroup(object.getApiVersion());
        var crd = finder.find(CRD.apiVersion(), CRD.kind(), null, name);
        return crd != null && crd.get() != null;
    }

    private Map<String, String> owned() {
        if (owned == null) {
            var found = new HashMap<String, String>();
            for (var type : WITH_DATA) {
                for (var object : finder.list(type.apiVersion(), type.kind())) {
                    addOwners(object, type.kind() + " " + object.getMetadata().getName(), found);
                }
            }
            owned = found;
        }
        return owned;
    }

    private void addOwners(HasMetadata object, String dependent, Map<String, String> found) {
        for (var reference : object.getMetadata().getOwnerReferences()) {
            var target =
                    finder.find(
                            reference.getApiVersion(),
                            reference.getKind(),
                            object.getMetadata().getNamespace(),
                            reference.getName());
            var owner =
                    target == null || found.containsKey(reference.getUid()) ? null : target.get();
            if (owner != null && !POD.matches(owner)) {
                found.put(reference.getUid(), dependent);
                addOwners(owner, dependent, found);
            }
        }
    }
}
