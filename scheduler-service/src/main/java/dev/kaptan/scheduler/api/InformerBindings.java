package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.scheduler.loop.SchedulerEventHandlers;
import dev.kaptan.scheduler.reader.NodeReader;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.util.List;
import java.util.Map;

/**
 * Leads the news of Nodes, Pods and namespaces into the {@link SchedulerEventHandlers}.
 */
public final class InformerBindings {

    private InformerBindings() {}

    /** To be called before the informers start. */
    public static void connect(SharedInformers informers, SchedulerEventHandlers intake) {
        informers.of(Node.class).handle(new NodeHandler(intake));
        informers.of(Pod.class).handle(new PodHandler(intake));
        informers.of(Namespace.class).handle(new NamespaceHandler(intake));
        for (var type :
                List.of(
                        PersistentVolumeClaim.class,
                        PersistentVolume.class,
                        StorageClass.class,
                        CSINode.class,
                        CSIStorageCapacity.class,
                        VolumeAttachment.class)) {
            informers.of(type).handle(InformerEventHandler.onAny(changed -> intake.storageChanged()));
        }
        for (var type : List.of(ResourceClaim.class, ResourceSlice.class, DeviceClass.class)) {
            informers.of(type).handle(InformerEventHandler.onAny(changed -> intake.devicesChanged()));
        }
    }

    private record NamespaceHandler(SchedulerEventHandlers intake) implements InformerEventHandler<Namespace> {

        @Override
        public void added(Namespace namespace) {
            Map<String, String> labels = namespace.getMetadata().getLabels();
            intake.namespaceSeen(
                    namespace.getMetadata().getName(), labels == null ? Map.of() : labels);
        }

        @Override
        public void updated(Namespace before, Namespace after) {
            added(after);
        }

        @Override
        public void deleted(Namespace last) {
            intake.namespaceGone(last.getMetadata().getName());
        }
    }

    private record NodeHandler(SchedulerEventHandlers intake) implements InformerEventHandler<Node> {

        @Override
        public void added(Node node) {
            intake.nodeSeen(NodeReader.read(node));
        }

        @Override
        public void updated(Node before, Node after) {
            added(after);
        }

        @Override
        public void deleted(Node last) {
            intake.nodeGone(last.getMetadata().getName());
        }
    }

    private record PodHandler(SchedulerEventHandlers intake) implements InformerEventHandler<Pod> {

        @Override
        public void added(Pod pod) {
            intake.podSeen(PodReader.read(pod));
        }

        /** A Pod that was replaced by a namesake while the connection was lost is gone. */
        @Override
        public void updated(Pod before, Pod after) {
            if (!before.getMetadata().getUid().equals(after.getMetadata().getUid())) {
                deleted(before);
            }
            added(after);
        }

        @Override
        public void deleted(Pod last) {
            intake.podGone(last.getMetadata().getUid());
        }
    }
}
