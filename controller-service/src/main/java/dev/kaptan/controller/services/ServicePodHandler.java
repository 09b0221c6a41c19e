package dev.kaptan.controller.services;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/** Tells which Services a change of a Pod concerns. */
public final class ServicePodHandler implements InformerEventHandler<Pod> {
    private final Store<Service> services;
    private final WorkQueue<ObjectKey> queue;

    public ServicePodHandler(Store<Service> services, WorkQueue<ObjectKey> queue) {
        this.services = services;
        this.queue = queue;
    }

    @Override
    public void added(Pod pod) {
        if (ServiceEndpointRules.address(pod) != null) {
            wake(pod);
        }
    }

    @Override
    public void updated(Pod before, Pod after) {
        if (!visible(before).equals(visible(after))) {
            wake(before);
            wake(after);
        }
    }

    @Override
    public void deleted(Pod last) {
        wake(last);
    }

    /** All that an endpoint shows of a Pod; most of its updates change none of it. */
    private static List<@Nullable Object> visible(Pod pod) {
        return Arrays.<@Nullable Object>asList(
                pod.getMetadata().getLabels(),
                ServiceEndpointRules.address(pod),
                pod.getSpec().getNodeName(),
                PodState.ready(pod),
                PodState.finished(pod),
                OwnerReferences.terminating(pod));
    }

    private void wake(Pod pod) {
        for (var service : services.inNamespace(pod.getMetadata().getNamespace())) {
            if (ServiceEndpointRules.selectsPods(service)
                    && LabelSelectors.matchesAll(
                            service.getSpec().getSelector(), pod.getMetadata().getLabels())) {
                queue.add(ObjectKey.of(service));
            }
        }
    }
}
