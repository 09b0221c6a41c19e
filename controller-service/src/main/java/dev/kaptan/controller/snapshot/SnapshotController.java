package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.crd.BundledCrds;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.BuiltInObjects;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Gives the cluster upstream's kinds of snapshots, with a class {@code standard} for volumes of the
 * built-in StorageClass, and takes those snapshots. What has to wait for a node runs in a queue of
 * its own.
 */
public final class SnapshotController implements ControlLoop {
    private static final String CLASS = "standard";
    private static final int AT_NODES = 8;
    private static final Duration FIRST_LISTS = Duration.ofMillis(100);

    private sealed interface SyncKey {
        /** The CRDs and the class: before anything else, and again after a deletion. */
        record CrdsKey() implements SyncKey {}

        record SnapshotKey(ObjectKey key) implements SyncKey {}

        record ContentKey(ObjectKey key) implements SyncKey {}
    }

    private final ControllerContext context;
    private final BundledCrds definitions;
    private final DynamicClient client;
    private final SnapshotWriter writer;
    private final SnapshotNodeExecutor work;
    private final Controller<SyncKey> planner;
    private final Controller<ObjectKey> nodes;
    private volatile @Nullable SnapshotInformers objects;

    public SnapshotController(ControllerContext shared) {
        var context = shared.of("kaptan-snapshot-controller", "snapshot-controller");
        this.context = context;
        definitions = SnapshotApi.definitions(context.client());
        client = new DynamicClient(context.client());
        writer = new SnapshotWriter(client, context.events());
        work =
                new SnapshotNodeExecutor(
                        new NodeDirectoryClient(client),
                        writer,
                        context.informers().of(Node.class).store(),
                        context.informers().of(PersistentVolume.class).store(),
                        context.clock());
        planner = context.controllers().controller("volume_snapshot", 1, this::reconcile);
        nodes = context.controllers().controller("snapshot_node", AT_NODES, this::askNode);
        definitions.afterDeletion(context.informers(), planner.queue(), new SyncKey.CrdsKey());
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

    private ReconcileResult reconcile(SyncKey key) throws InterruptedException {
        return switch (key) {
            case SyncKey.CrdsKey kinds -> begin();
            case SyncKey.SnapshotKey(var snapshot) -> snapshot(snapshot);
            case SyncKey.ContentKey(var content) -> content(content);
        };
    }

    private ReconcileResult begin() throws InterruptedException {
        if (!definitions.ensure()) {
            return ReconcileResult.retry(); // ever more rarely: somebody may have closed a definition
        }
        var classes = context.informers().of(SnapshotApi.resource(SnapshotApi.CLASSES));
        if (objects == null) {
            BuiltInObjects.afterDeletion(classes, CLASS::equals, planner.queue(), new SyncKey.CrdsKey());
            objects =
                    new SnapshotInformers(
                            context.informers(),
                            key -> planner.queue().add(new SyncKey.SnapshotKey(key)),
                            key -> planner.queue().add(new SyncKey.ContentKey(key)));
        }
        if (!classes.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        ensureClass(classes.store().list().stream().noneMatch(SnapshotController::isDefault));
        return ReconcileResult.done();
    }

    /** Each driver has a default class of its own. */
    private static boolean isDefault(GenericKubernetesResource snapshotClass) {
        return NodeDirectoryClient.DRIVER.equals(snapshotClass.get("driver"))
                && "true"
                        .equals(
                                StorageClasses.annotation(
                                        snapshotClass, SnapshotApi.DEFAULT_CLASS));
    }

    /** An existing class is never changed. */
    private void ensureClass(boolean asDefault) throws InterruptedException {
        var classes = SnapshotApi.API + "/" + SnapshotApi.CLASSES;
        if (client.get(classes + "/" + CLASS) != null) {
            return;
        }
        var made =
                Map.of(
                        "apiVersion",
                        SnapshotApi.GROUP + "/" + SnapshotApi.VERSION,
                        "kind",
                        "VolumeSnapshotClass",
                        "metadata",
                        Map.of(
                                "name",
                                CLASS,
                                "annotations",
                                asDefault ? Map.of(SnapshotApi.DEFAULT_CLASS, "true") : Map.of()),
                        "driver",
                        NodeDirectoryClient.DRIVER,
                        "deletionPolicy",
                        "Delete");
        writer.create(SnapshotApi.CLASSES, made);
    }

    private ReconcileResult snapshot(ObjectKey key) throws InterruptedException {
        var known = objects;
        if (known == null || !known.synced()) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        var view = known.view(key, context.clock().instant());
        if (view == null) {
            return ReconcileResult.done();
        }
        return hidesContent(view)
                ? ReconcileResult.again(FIRST_LISTS)
                : carryOut(SnapshotPlanner.plan(view));
    }

    /** The mirror may not show yet what the last step made, which must not be left behind. */
    private boolean hidesContent(SnapshotSyncState view) throws InterruptedException {
        var snapshot = view.snapshot();
        var contents = SnapshotApi.API + "/" + SnapshotApi.CONTENTS + "/";
        return view.content() == null
                && snapshot.preparedContent() == null
                && snapshot.isGuarded()
                && OwnerReferences.terminating(snapshot.object())
                && client.get(contents + PathSegments.encode(snapshot.contentName())) != null;
    }

    private ReconcileResult content(ObjectKey key) throws InterruptedException {
        return carryOut(plan(key));
    }

    private List<SnapshotStep> plan(ObjectKey key) {
        var known = objects;
        var content = known == null ? null : known.content(key);
        return content == null ? List.of() : SnapshotContentPlanner.plan(content);
    }

    private ReconcileResult carryOut(List<SnapshotStep> steps) throws InterruptedException {
        var outcome = ReconcileResult.done();
        for (var step : steps) {
            switch (step) {
                case SnapshotStep.Patch patch -> writer.patch(patch);
                case SnapshotStep.Create(var made) -> writer.create(SnapshotApi.CONTENTS, made);
                case SnapshotStep.Delete delete -> writer.delete(delete);
                case SnapshotStep.RecordEvent tell -> writer.tell(tell);
                case SnapshotStep.Retry retry -> outcome = ReconcileResult.retry();
                case SnapshotStep.NodeStep waiting ->
                        nodes.queue().add(ObjectKey.of(waiting.content().object()));
            }
        }
        return outcome;
    }

    private ReconcileResult askNode(ObjectKey key) throws InterruptedException {
        for (var step : plan(key)) {
            if (step instanceof SnapshotStep.NodeStep waiting) {
                return work.carryOut(waiting);
            }
        }
        return ReconcileResult.done();
    }
}
