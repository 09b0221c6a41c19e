package dev.kaptan.standalone.config.manifests;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;

import org.jspecify.annotations.Nullable;

import java.util.Collection;

/**
 * Deletes the objects that are no longer in any file, unless they hold data. It serves one pass.
 */
final class ManifestPruner {

    private final ObjectFinder finder;
    private final DataHolders holders;

    ManifestPruner(KubernetesClient client) {
        finder = new ObjectFinder(client);
        holders = new DataHolders(finder);
    }

    /**
     * Prunes an object, and returns a line for the user if it keeps it.
     *
     * @param wanted the objects that are in files
     * @throws KubernetesClientException if the server rejects the deletion
     */
    @Nullable String prune(AppliedObjectRef applied, Collection<AppliedObjectRef> wanted) {
        var target = target(applied);
        var object = target == null ? null : target.get();
        if (target == null || object == null || !isPrunable(object)) {
            return null;
        }
        var namespace = object.getMetadata().getNamespace();
        // A file may name any namespace for a cluster-scoped object.
        if (namespace == null && wanted.stream().anyMatch(applied::differsOnlyInNamespace)) {
            return null;
        }
        var reason = holders.reasonToKeep(object);
        if (reason == null) {
            target.withPropagationPolicy(DeletionPropagation.BACKGROUND).delete();
            return null;
        }
        return "%s: kept %s %s, which is in no file but %s; delete it with kubectl"
                .formatted(
                        applied.file(),
                        applied.kind(),
                        (namespace == null ? "" : namespace + "/") + applied.name(),
                        reason);
    }

    /** Returns whether an object that was kept still needs to be reported. */
    boolean remains(AppliedObjectRef applied) {
        var target = target(applied);
        var object = target == null ? null : target.get();
        return object != null && isPrunable(object);
    }

    private @Nullable Resource<GenericKubernetesResource> target(AppliedObjectRef applied) {
        return finder.find(
                applied.apiVersion(), applied.kind(), applied.namespace(), applied.name());
    }

    /** A user may have deleted it, or replaced it with their own. */
    private static boolean isPrunable(GenericKubernetesResource object) {
        return !object.isMarkedForDeletion()
                && object.getMetadata().getManagedFields().stream()
                        .anyMatch(each -> ManifestApplier.FIELD_MANAGER.equals(each.getManager()));
    }
}
