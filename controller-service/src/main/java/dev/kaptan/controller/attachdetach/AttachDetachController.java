package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Reconciles the VolumeAttachments of CSI volumes. */
public final class AttachDetachController implements ControlLoop {
    private static final int WORKERS = 5;

    private final ManagerContext context;
    private final AttachmentLister view;
    private final AttachmentExecutor executor;
    private final Controller<String> controller;

    /** When each VolumeAttachment became unneeded, by name. */
    private final Map<String, Instant> unneededSince = new ConcurrentHashMap<>();

    public AttachDetachController(ManagerContext shared) {
        var context = shared.of("attachdetach-controller");
        this.context = context;
        view = new AttachmentLister(context.informers());
        executor = new AttachmentExecutor(context.client(), context.events());
        controller =
                context.clusterScopedController(
                        "attachdetach", WORKERS, PersistentVolume.class, this::reconcile);
        addEventHandlers(context.informers());
    }

    private void addEventHandlers(SharedInformers informers) {
        informers
                .of(Pod.class)
                .handle(
                        InformerEventHandler.onAny(
                                pod -> view.volumesOf(pod).forEach(this::enqueue)));
        informers
                .of(PersistentVolume.class)
                .handle(InformerEventHandler.onAny(this::volumeChanged));
        informers
                .of(PersistentVolumeClaim.class)
                .handle(
                        InformerEventHandler.onAny(
                                claim -> enqueue(claim.getSpec().getVolumeName())));
        informers.of(VolumeAttachment.class).handle(new AttachmentHandler());
        informers.of(CSIDriver.class).handle(InformerEventHandler.onAny(this::driverChanged));
        informers.of(Node.class).handle(new NodeHandler());
    }

    private void volumeChanged(PersistentVolume volume) {
        if (volume.getSpec().getCsi() != null) {
            enqueue(volume.getMetadata().getName());
        }
    }

    @SuppressWarnings("NullAway") // the fabric8 model is not annotated: absent strings are null
    private void enqueue(String volume) {
        if (volume != null && !volume.isEmpty()) {
            controller.queue().add(volume);
        }
    }

    private void driverChanged(CSIDriver driver) {
        view.volumes().stream()
                .filter(volume ->
                        volume.getSpec().getCsi() != null
                                && driver.getMetadata()
                                        .getName()
                                        .equals(volume.getSpec().getCsi().getDriver()))
                .forEach(this::volumeChanged);
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var found = view.of(name, this::idleFor);
        if (found == null) {
            return ReconcileResult.done();
        }
        found.attachments().stream()
                .map(each -> each.getMetadata().getName())
                .filter(each -> !found.unneededFor().containsKey(each))
                .forEach(unneededSince::remove);
        var plan = AttachmentPlanner.plan(found);
        boolean waits = false;
        for (var step : plan.steps()) {
            waits |= !executor.execute(found.volume(), step);
        }
        if (waits) {
            return ReconcileResult.retry();
        }
        return plan.requeueAfter() == null
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(plan.requeueAfter());
    }

    private Duration idleFor(String attachment) {
        var now = context.clock().instant();
        return Duration.between(unneededSince.computeIfAbsent(attachment, absent -> now), now);
    }

    private final class AttachmentHandler implements InformerEventHandler<VolumeAttachment> {
        @Override
        public void added(VolumeAttachment attachment) {
            enqueue(AttachmentLister.volumeOf(attachment));
        }

        @Override
        public void updated(VolumeAttachment before, VolumeAttachment after) {
            added(after);
        }

        @Override
        public void deleted(VolumeAttachment last) {
            unneededSince.remove(last.getMetadata().getName());
            added(last);
        }
    }

    /** Ignores Node changes that do not affect volumes. */
    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            view.volumesOn(node.getMetadata().getName())
                    .forEach(AttachDetachController.this::enqueue);
        }

        @Override
        public void updated(Node before, Node after) {
            if (!relevantFields(before).equals(relevantFields(after))) {
                added(after);
            }
        }

        private List<Object> relevantFields(Node node) {
            var annotations = node.getMetadata().getAnnotations();
            return List.of(
                    VolumeAttachState.status(node).getVolumesInUse(),
                    VolumeAttachState.status(node).getVolumesAttached(),
                    VolumeAttachState.taints(node),
                    Objects.requireNonNullElse(annotations, Map.of()));
        }

        @Override
        public void deleted(Node last) {
            added(last);
        }
    }
}
