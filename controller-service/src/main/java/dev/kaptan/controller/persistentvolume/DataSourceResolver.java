package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.controller.directory.NodeDirectoryClient.DataSource;
import dev.kaptan.controller.directory.NodeDirectoryRef;
import dev.kaptan.controller.directory.VolumeNodeResolver;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.snapshot.VolumeSnapshotView;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Resolves a claim's data source: a snapshot or another claim in the same namespace. The error
 * messages match upstream's external-provisioner.
 */
final class DataSourceResolver {

    /** The delay before checking again whether a data source is ready. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private static final String SNAPSHOTS = "/apis/snapshot.storage.k8s.io/v1/";

    /** Thrown if the data source is not ready yet but may be later. */
    static final class NotReadyException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        NotReadyException(String message) {
            super(message);
        }
    }

    private final DynamicClient client;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final VolumeNodeResolver nodes;

    DataSourceResolver(
            DynamicClient client,
            Store<PersistentVolumeClaim> claims,
            Store<PersistentVolume> volumes,
            Store<Node> nodes) {
        this.client = client;
        this.claims = claims;
        this.volumes = volumes;
        this.nodes = new VolumeNodeResolver(nodes);
    }

    /** The API server copies {@code dataSourceRef} to this field, or drops it if it cannot. */
    static boolean hasDataSource(PersistentVolumeClaim claim) {
        return claim.getSpec().getDataSource() != null;
    }

    /**
     * Resolves the data source.
     *
     * @throws NotReadyException if it is not ready yet
     * @throws IllegalStateException if it is unusable
     */
    DataSource find(VolumeSyncStep.Provision step) throws InterruptedException {
        var claim = step.claim();
        var source = claim.getSpec().getDataSource();
        try {
            return switch (Objects.toString(source.getApiGroup(), "") + "/" + source.getKind()) {
                case "snapshot.storage.k8s.io/VolumeSnapshot" -> snapshot(claim, source.getName());
                case "/PersistentVolumeClaim" -> volume(claim, source.getName());
                default ->
                        throw new IllegalStateException(
                                "only snapshots and claims can populate a volume of "
                                        + DirectoryStorageClass.PROVISIONER);
            };
        } catch (NotReadyException waiting) {
            throw new NotReadyException(explained(source.getKind(), source.getName(), waiting));
        } catch (RuntimeException rejected) {
            throw new IllegalStateException(
                    explained(source.getKind(), source.getName(), rejected), rejected);
        }
    }

    private static String explained(String kind, String name, RuntimeException why) {
        return "error getting handle for DataSource Type %s by Name %s: %s"
                .formatted(kind, name, FailureMessage.of(why));
    }

    private DataSource snapshot(PersistentVolumeClaim claim, String name)
            throws InterruptedException {
        var namespace = claim.getMetadata().getNamespace();
        var snapshot =
                new VolumeSnapshotView(
                        read("namespaces/" + namespace + "/volumesnapshots/", name, name));
        if (OwnerReferences.isTerminating(snapshot.object())) {
            throw new IllegalStateException("snapshot " + name + " is currently being deleted");
        }
        if (snapshot.boundContent() == null) {
            throw new NotReadyException("snapshot " + name + " not bound");
        }
        var dataSource =
                new dev.kaptan.controller.snapshot.SnapshotContentView(
                        read("volumesnapshotcontents/", snapshot.boundContent(), name));
        if (!dataSource.isBoundTo(snapshot) || !dataSource.isDirectory()) {
            throw new IllegalStateException("snapshot " + name + " not bound");
        }
        if (!snapshot.isReady() || dataSource.handle() == null) {
            throw new NotReadyException("snapshot " + name + " is not Ready");
        }
        var size = snapshot.restoreSize();
        if (size != null) {
            requireCapacity(
                    claim,
                    Quantity.getAmountInBytes(new Quantity(size)),
                    "requested volume size %s is less than the size %s for the source snapshot "
                            + name);
        }
        return new DataSource(NodeDirectoryRef.parse(dataSource.handle()), true);
    }

    private GenericKubernetesResource read(String collection, String name, String snapshot)
            throws InterruptedException {
        try {
            return client.read(
                    SNAPSHOTS + collection + PathSegments.encode(name),
                    "application/json",
                    GenericKubernetesResource.class);
        } catch (KubernetesClientException rejected) {
            throw new IllegalStateException(
                    "error getting snapshot %s from api server: %s"
                            .formatted(snapshot, FailureMessage.of(rejected)),
                    rejected);
        }
    }

    private DataSource volume(PersistentVolumeClaim claim, String name) {
        var source = claims.get(claim.getMetadata().getNamespace(), name);
        if (source == null) {
            throw new IllegalStateException(
                    "error getting PVC %s (namespace \"%s\") from api server: persistentvolumeclaim \"%s\" not found"
                            .formatted(name, claim.getMetadata().getNamespace(), name));
        }
        if (OwnerReferences.isTerminating(source)) {
            throw new IllegalStateException(
                    "the PVC DataSource " + name + " is currently being deleted");
        }
        if (!PvcBindingPlanner.phase(source).equals("Bound")) {
            throw new NotReadyException(
                    "the PVC DataSource %s must have a status of Bound.  Got %s"
                            .formatted(name, PvcBindingPlanner.phase(source)));
        }
        requireCapacity(
                claim,
                PersistentVolumeMatcher.requestedBytes(source),
                "error, new PVC request must be greater than or equal in size to the specified PVC"
                        + " data source, requested %s but source is %s");
        var volume = volumes.get(null, source.getSpec().getVolumeName());
        var node = volume == null ? null : nodes.of(volume);
        if (volume == null
                || node == null
                || !PersistentVolumePlanner.isDirectory(volume)
                || !PersistentVolumeMatcher.isReservedFor(volume, source)) {
            throw new IllegalStateException("claim in dataSource not bound or invalid");
        }
        return new DataSource(new NodeDirectoryRef(node, volume.getMetadata().getName()), false);
    }

    private static void requireCapacity(
            PersistentVolumeClaim claim, BigDecimal least, String otherwise) {
        var requested = PersistentVolumeMatcher.requestedBytes(claim);
        if (requested.compareTo(least) < 0) {
            throw new IllegalStateException(
                    otherwise.formatted(requested.toPlainString(), least.toPlainString()));
        }
    }

    /**
     * Sets the claim's selected-node annotation, so that its Pod is scheduled to the data source's
     * node, and adds the populating finalizer.
     */
    void pinToNode(Node node, PersistentVolumeClaim claim) throws InterruptedException {
        var meta = claim.getMetadata();
        var chosen =
                Map.of(
                        "resourceVersion",
                        meta.getResourceVersion(),
                        "finalizers",
                        DirectoryStorageClass.finalizersOf(claim, true),
                        "annotations",
                        Map.of(StorageAnnotations.SELECTED_NODE, node.getMetadata().getName()));
        boolean found =
                client.mergePatch(
                        "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                                .formatted(meta.getNamespace(), meta.getName()),
                        client.json(Map.of("metadata", chosen)));
    }
}
