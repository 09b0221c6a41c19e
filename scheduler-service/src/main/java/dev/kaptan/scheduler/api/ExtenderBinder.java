package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.Store;
import dev.kaptan.scheduler.loop.Binder;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;

/**
 * Binds a Pod through a scheduler extender that handles it, or otherwise through the API server.
 */
public final class ExtenderBinder implements Binder {
    private final List<HttpExtender> extenders;
    private final Store<Pod> pods;
    private final Binder api;

    public ExtenderBinder(List<HttpExtender> extenders, Store<Pod> pods, Binder api) {
        this.extenders = extenders.stream().filter(HttpExtender::isBinder).toList();
        this.pods = pods;
        this.api = api;
    }

    @Override
    public void bind(PodId name, String nodeName) {
        for (HttpExtender extender : extenders) {
            Pod pod = pods.get(name.namespace(), name.name());
            if (pod != null
                    && extender.isInterested(PodReader.read(pod))
                    && extender.bind(name, nodeName)) {
                return;
            }
        }
        api.bind(name, nodeName);
    }
}
