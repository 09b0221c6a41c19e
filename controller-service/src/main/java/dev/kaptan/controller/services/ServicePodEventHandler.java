package dev.kaptan.controller.services;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.meta.PodIps;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/** Enqueues the Services that a Pod change affects. */
public final class ServicePodEventHandler implements InformerEventHandler<Pod> {
    private final Store<Service> services;
    private final WorkQueue<ObjectKey> queue;

    public ServicePodEventHandler(Store<Service> services, WorkQueue<ObjectKey> queue) {
        this.services = services;
        this.queue = queue;
    }

    @Override
    public void added(Pod pod) {
        if (!PodIps.of(pod).isEmpty()) {
            enqueueServices(pod);
        }
    }

    @Override
    public void updated(Pod before, Pod after) {
        if (!endpointFields(before).equals(endpointFields(after))) {
            enqueueServices(before);
            enqueueServices(after);
        }
    }

    @Override
    public void deleted(Pod last) {
        enqueueServices(last);
    }

    /** Returns the Pod fields that an endpoint reflects; most Pod updates change none of them. */
    private static List<@Nullable Object> endpointFields(Pod pod) {
        return Arrays.<@Nullable Object>asList(
                pod.getMetadata().getLabels(),
                PodIps.of(pod),
                pod.getSpec().getNodeName(),
                PodStatusQueries.isReady(pod),
                PodStatusQueries.isFinished(pod),
                OwnerReferences.isTerminating(pod));
    }

    private void enqueueServices(Pod pod) {
        for (var service : services.inNamespace(pod.getMetadata().getNamespace())) {
            if (ServiceEndpointRules.selectsPods(service)
                    && LabelSelectors.matchesAll(
                            service.getSpec().getSelector(), pod.getMetadata().getLabels())) {
                queue.add(ObjectKey.of(service));
            }
        }
    }
}
