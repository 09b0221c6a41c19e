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
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSIStorageCapacity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import java.util.List;
import java.util.Map;

/** Forwards informer events for Nodes, Pods and namespaces to {@link SchedulerEventHandlers}. */
public final class InformerHandlerRegistrar {

    private InformerHandlerRegistrar() {}

    /** Registers the handlers. Must be called before the informers start. */
    public static void connect(SharedInformers informers, SchedulerEventHandlers eventHandlers) {
        informers.of(Node.class).handle(new NodeHandler(eventHandlers));
        informers.of(Pod.class).handle(new PodHandler(eventHandlers));
        informers.of(Namespace.class).handle(new NamespaceHandler(eventHandlers));
        for (var type :
                List.of(
                        PersistentVolumeClaim.class,
                        PersistentVolume.class,
                        StorageClass.class,
                        CSINode.class,
                        CSIDriver.class,
                        CSIStorageCapacity.class,
                        VolumeAttachment.class)) {
            informers
                    .of(type)
                    .handle(InformerEventHandler.onAny(changed -> eventHandlers.storageChanged()));
        }
        for (var type : List.of(ResourceClaim.class, ResourceSlice.class)) {
            informers
                    .of(type)
                    .handle(InformerEventHandler.onAny(changed -> eventHandlers.devicesChanged()));
        }
        informers
                .ofOptional(DeviceTaintRule.class)
                .handle(InformerEventHandler.onAny(changed -> eventHandlers.devicesChanged()));
        informers
                .of(DeviceClass.class)
                .handle(InformerEventHandler.onAny(changed -> eventHandlers.deviceClassChanged()));
    }

    private record NamespaceHandler(SchedulerEventHandlers eventHandlers)
            implements InformerEventHandler<Namespace> {

        @Override
        public void added(Namespace namespace) {
            Map<String, String> labels = namespace.getMetadata().getLabels();
            eventHandlers.namespaceUpdated(
                    namespace.getMetadata().getName(), labels == null ? Map.of() : labels);
        }

        @Override
        public void updated(Namespace before, Namespace after) {
            added(after);
        }

        @Override
        public void deleted(Namespace last) {
            eventHandlers.namespaceDeleted(last.getMetadata().getName());
        }
    }

    private record NodeHandler(SchedulerEventHandlers eventHandlers)
            implements InformerEventHandler<Node> {

        @Override
        public void added(Node node) {
            eventHandlers.nodeUpdated(NodeReader.read(node));
        }

        @Override
        public void updated(Node before, Node after) {
            added(after);
        }

        @Override
        public void deleted(Node last) {
            eventHandlers.nodeDeleted(last.getMetadata().getName());
        }
    }

    private record PodHandler(SchedulerEventHandlers eventHandlers)
            implements InformerEventHandler<Pod> {

        @Override
        public void added(Pod pod) {
            eventHandlers.podUpdated(PodReader.read(pod));
        }

        @Override
        public void updated(Pod before, Pod after) {
            added(after);
        }

        @Override
        public void deleted(Pod last) {
            eventHandlers.podDeleted(last.getMetadata().getUid());
        }
    }
}
