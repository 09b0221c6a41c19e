package dev.kaptan.controller.snapshot;

import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.crd.BundledCrdInstaller;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.BuiltInObjectRecreator;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Takes snapshots of volumes of the built-in StorageClass. It also installs upstream's snapshot
 * CRDs and the VolumeSnapshotClass {@code standard}. Steps that call a node run in a separate
 * queue.
 */
public final class SnapshotController implements ControlLoop {
    private static final String CLASS = "standard";
    private static final int NODE_WORKERS = 8;
    private static final Duration INITIAL_SYNC_RETRY = Duration.ofMillis(100);

    private sealed interface SyncKey {
        /**
         * The key for installing the CRDs and the VolumeSnapshotClass, at startup or after a
         * deletion.
         */
        record CrdsKey() implements SyncKey {}

        record SnapshotKey(ObjectKey key) implements SyncKey {}

        record ContentKey(ObjectKey key) implements SyncKey {}
    }

    private final ManagerContext context;
    private final BundledCrdInstaller crds;
    private final DynamicClient client;
    private final SnapshotWriter writer;
    private final SnapshotNodeExecutor nodeExecutor;
    private final Controller<SyncKey> planner;
    private final Controller<ObjectKey> nodes;
    private volatile @Nullable SnapshotInformers objects;

    public SnapshotController(ManagerContext shared) {
        var context = shared.of("kaptan-snapshot-controller", "snapshot-controller");
        this.context = context;
        crds = SnapshotApiConstants.crds(context.client());
        client = new DynamicClient(context.client());
        writer = new SnapshotWriter(client, context.events());
        nodeExecutor =
                new SnapshotNodeExecutor(
                        new NodeDirectoryClient(client),
                        writer,
                        context.informers().of(Node.class).store(),
                        context.informers().of(PersistentVolume.class).store(),
                        context.clock());
        planner = context.controller("volume_snapshot", 1, this::objectOf, this::reconcile);
        nodes =
                context.controller(
                        "snapshot_node",
                        NODE_WORKERS,
                        key -> objectOf(new SyncKey.ContentKey(key)),
                        this::runNodeSteps);
        crds.afterDeletion(context.informers(), planner.queue(), new SyncKey.CrdsKey());
    }

    @Override
    public void start() {
        planner.start();
        nodes.start();
        planner.queue().add(new SyncKey.CrdsKey());
    }

    @Override
    public void close() {
        planner.close();
        nodes.close();
    }

    private @Nullable GenericKubernetesResource objectOf(SyncKey key) {
        return switch (key) {
            case SyncKey.CrdsKey crdsKey -> null;
            case SyncKey.SnapshotKey(var snapshot) ->
                    cached(SnapshotApiConstants.SNAPSHOTS, snapshot);
            case SyncKey.ContentKey(var content) -> cached(SnapshotApiConstants.CONTENTS, content);
        };
    }

    private @Nullable GenericKubernetesResource cached(String plural, ObjectKey key) {
        return context.informers().of(SnapshotApiConstants.resource(plural)).store().get(key);
    }

    private ReconcileResult reconcile(SyncKey key) throws InterruptedException {
        return switch (key) {
            case SyncKey.CrdsKey crdsKey -> ensureCrds();
            case SyncKey.SnapshotKey(var snapshot) -> syncSnapshot(snapshot);
            case SyncKey.ContentKey(var content) -> syncContent(content);
        };
    }

    private ReconcileResult ensureCrds() throws InterruptedException {
        if (!crds.ensure()) {
            // Retry with backoff, because a CRD is not served yet.
            return ReconcileResult.retry();
        }
        var classes =
                context.informers().of(SnapshotApiConstants.resource(SnapshotApiConstants.CLASSES));
        if (objects == null) {
            BuiltInObjectRecreator.afterDeletion(
                    classes, CLASS::equals, planner.queue(), new SyncKey.CrdsKey());
            objects =
                    new SnapshotInformers(
                            context.informers(),
                            key -> planner.queue().add(new SyncKey.SnapshotKey(key)),
                            key -> planner.queue().add(new SyncKey.ContentKey(key)));
        }
        if (!classes.synced()) {
            return ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY);
        }
        ensureClass(classes.store().list().stream().noneMatch(SnapshotController::isDefault));
        return ReconcileResult.done();
    }

    /** Returns whether this is the directory driver's default VolumeSnapshotClass. */
    private static boolean isDefault(GenericKubernetesResource snapshotClass) {
        return NodeDirectoryClient.DRIVER.equals(snapshotClass.get("driver"))
                && "true"
                        .equals(
                                StorageClasses.annotation(
                                        snapshotClass, SnapshotApiConstants.DEFAULT_CLASS));
    }

    /** Creates the {@code standard} VolumeSnapshotClass unless it exists. */
    private void ensureClass(boolean asDefault) throws InterruptedException {
        var classes = SnapshotApiConstants.API + "/" + SnapshotApiConstants.CLASSES;
        if (client.get(classes + "/" + CLASS) != null) {
            return;
        }
        var created =
                Map.of(
                        "apiVersion",
                        SnapshotApiConstants.GROUP + "/" + SnapshotApiConstants.VERSION,
                        "kind",
                        "VolumeSnapshotClass",
                        "metadata",
                        Map.of(
                                "name",
                                CLASS,
                                "annotations",
                                asDefault
                                        ? Map.of(SnapshotApiConstants.DEFAULT_CLASS, "true")
                                        : Map.of()),
                        "driver",
                        NodeDirectoryClient.DRIVER,
                        "deletionPolicy",
                        "Delete");
        writer.create(SnapshotApiConstants.CLASSES, created);
    }

    private ReconcileResult syncSnapshot(ObjectKey key) throws InterruptedException {
        var known = objects;
        if (known == null || !known.synced()) {
            return ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY);
        }
        var view = known.view(key, context.clock().instant());
        if (view == null) {
            return ReconcileResult.done();
        }
        return isContentMissingFromCache(view)
                ? ReconcileResult.requeueAfter(INITIAL_SYNC_RETRY)
                : execute(SnapshotPlanner.plan(view));
    }

    /**
     * Returns whether a terminating snapshot's VolumeSnapshotContent exists but is not in the
     * informer cache yet. Finalizing the snapshot in that state would leak the content.
     */
    private boolean isContentMissingFromCache(SnapshotSyncState view) throws InterruptedException {
        var snapshot = view.snapshot();
        var contents = SnapshotApiConstants.API + "/" + SnapshotApiConstants.CONTENTS + "/";
        return view.content() == null
                && snapshot.preProvisionedContent() == null
                && snapshot.hasProtectionFinalizer()
                && OwnerReferences.isTerminating(snapshot.object())
                && client.get(contents + PathSegments.encode(snapshot.contentName())) != null;
    }

    private ReconcileResult syncContent(ObjectKey key) throws InterruptedException {
        return execute(plan(key));
    }

    private List<SnapshotStep> plan(ObjectKey key) {
        var known = objects;
        var content = known == null ? null : known.content(key);
        return content == null ? List.of() : SnapshotContentPlanner.plan(content);
    }

    private ReconcileResult execute(List<SnapshotStep> steps) throws InterruptedException {
        var reconcileResult = ReconcileResult.done();
        for (var step : steps) {
            switch (step) {
                case SnapshotStep.Patch patch -> writer.patch(patch);
                case SnapshotStep.Create(var created) ->
                        writer.create(SnapshotApiConstants.CONTENTS, created);
                case SnapshotStep.Delete delete -> writer.delete(delete);
                case SnapshotStep.RecordEvent eventStep -> writer.recordEvent(eventStep);
                case SnapshotStep.Retry retry -> reconcileResult = ReconcileResult.retry();
                case SnapshotStep.NodeStep waiting ->
                        nodes.queue().add(ObjectKey.of(waiting.content().object()));
            }
        }
        return reconcileResult;
    }

    private ReconcileResult runNodeSteps(ObjectKey key) throws InterruptedException {
        for (var step : plan(key)) {
            if (step instanceof SnapshotStep.NodeStep waiting) {
                return nodeExecutor.execute(waiting);
            }
        }
        return ReconcileResult.done();
    }
}
