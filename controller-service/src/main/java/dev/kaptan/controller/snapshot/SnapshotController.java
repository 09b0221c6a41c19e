package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.Owners;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.controller.definition.BundledKinds;
import dev.kaptan.controller.directory.NodeDirectories;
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

    private sealed interface Key {
        /** The CRDs and the class: before anything else, and again after a deletion. */
        record Kinds() implements Key {}

        record OfSnapshot(ObjectKey key) implements Key {}

        record OfContent(ObjectKey key) implements Key {}
    }

    private final ControllerContext context;
    private final BundledKinds definitions;
    private final DynamicClient client;
    private final SnapshotWriter writer;
    private final NodeWork work;
    private final Controller<Key> planner;
    private final Controller<ObjectKey> nodes;
    private volatile @Nullable SnapshotObjects objects;

    public SnapshotController(ControllerContext shared) {
        var context = shared.of("kaptan-snapshot-controller", "snapshot-controller");
        this.context = context;
        definitions = SnapshotKinds.definitions(context.client());
        client = new DynamicClient(context.client());
        writer = new SnapshotWriter(client, context.events());
        work =
                new NodeWork(
                        new NodeDirectories(client),
                        writer,
                        context.informers().of(Node.class).store(),
                        context.informers().of(PersistentVolume.class).store(),
                        context.clock());
        planner = context.controllers().controller("volume_snapshot", 1, this::reconcile);
        nodes = context.controllers().controller("snapshot_node", AT_NODES, this::askNode);
        definitions.afterDeletion(context.informers(), planner.queue(), new Key.Kinds());
    }

    @Override
    public void start() {
        planner.start();
        nodes.start();
        planner.queue().add(new Key.Kinds());
    }

    @Override
    public void close() {
        planner.close();
        nodes.close();
    }

    private Outcome reconcile(Key key) throws InterruptedException {
        return switch (key) {
            case Key.Kinds kinds -> begin();
            case Key.OfSnapshot(var snapshot) -> snapshot(snapshot);
            case Key.OfContent(var content) -> content(content);
        };
    }

    private Outcome begin() throws InterruptedException {
        if (!definitions.ensure()) {
            return Outcome.retry(); // ever more rarely: somebody may have closed a definition
        }
        var classes = context.informers().of(SnapshotKinds.resource(SnapshotKinds.CLASSES));
        if (objects == null) {
            BuiltInObjects.afterDeletion(classes, CLASS::equals, planner.queue(), new Key.Kinds());
            objects =
                    new SnapshotObjects(
                            context.informers(),
                            key -> planner.queue().add(new Key.OfSnapshot(key)),
                            key -> planner.queue().add(new Key.OfContent(key)));
        }
        if (!classes.synced()) {
            return Outcome.again(FIRST_LISTS);
        }
        ensureClass(classes.store().list().stream().noneMatch(SnapshotController::isDefault));
        return Outcome.done();
    }

    /** Each driver has a default class of its own. */
    private static boolean isDefault(GenericKubernetesResource snapshotClass) {
        return NodeDirectories.DRIVER.equals(snapshotClass.get("driver"))
                && "true"
                        .equals(
                                StorageClasses.annotation(
                                        snapshotClass, SnapshotKinds.DEFAULT_CLASS));
    }

    /** An existing class is never changed. */
    private void ensureClass(boolean asDefault) throws InterruptedException {
        var classes = SnapshotKinds.API + "/" + SnapshotKinds.CLASSES;
        if (client.get(classes + "/" + CLASS) != null) {
            return;
        }
        var made =
                Map.of(
                        "apiVersion",
                        SnapshotKinds.GROUP + "/" + SnapshotKinds.VERSION,
                        "kind",
                        "VolumeSnapshotClass",
                        "metadata",
                        Map.of(
                                "name",
                                CLASS,
                                "annotations",
                                asDefault ? Map.of(SnapshotKinds.DEFAULT_CLASS, "true") : Map.of()),
                        "driver",
                        NodeDirectories.DRIVER,
                        "deletionPolicy",
                        "Delete");
        writer.create(SnapshotKinds.CLASSES, made);
    }

    private Outcome snapshot(ObjectKey key) throws InterruptedException {
        var known = objects;
        if (known == null || !known.synced()) {
            return Outcome.again(FIRST_LISTS);
        }
        var view = known.view(key, context.clock().instant());
        if (view == null) {
            return Outcome.done();
        }
        return hidesContent(view)
                ? Outcome.again(FIRST_LISTS)
                : carryOut(SnapshotPlanner.plan(view));
    }

    /** The mirror may not show yet what the last step made, which must not be left behind. */
    private boolean hidesContent(SnapshotView view) throws InterruptedException {
        var snapshot = view.snapshot();
        var contents = SnapshotKinds.API + "/" + SnapshotKinds.CONTENTS + "/";
        return view.content() == null
                && snapshot.preparedContent() == null
                && snapshot.isGuarded()
                && Owners.terminating(snapshot.object())
                && client.get(contents + PathSegments.encode(snapshot.contentName())) != null;
    }

    private Outcome content(ObjectKey key) throws InterruptedException {
        return carryOut(plan(key));
    }

    private List<Step> plan(ObjectKey key) {
        var known = objects;
        var content = known == null ? null : known.content(key);
        return content == null ? List.of() : ContentPlanner.plan(content);
    }

    private Outcome carryOut(List<Step> steps) throws InterruptedException {
        var outcome = Outcome.done();
        for (var step : steps) {
            switch (step) {
                case Step.Patch patch -> writer.patch(patch);
                case Step.Create(var made) -> writer.create(SnapshotKinds.CONTENTS, made);
                case Step.Delete delete -> writer.delete(delete);
                case Step.Tell tell -> writer.tell(tell);
                case Step.Retry retry -> outcome = Outcome.retry();
                case Step.AtNode waiting ->
                        nodes.queue().add(ObjectKey.of(waiting.content().object()));
            }
        }
        return outcome;
    }

    private Outcome askNode(ObjectKey key) throws InterruptedException {
        for (var step : plan(key)) {
            if (step instanceof Step.AtNode waiting) {
                return work.carryOut(waiting);
            }
        }
        return Outcome.done();
    }
}
