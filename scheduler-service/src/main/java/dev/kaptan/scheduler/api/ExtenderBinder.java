package dev.kaptan.scheduler.api;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.List;

/**
 * Binds a Pod through a scheduler extender that handles it, or otherwise through the API server.
 */
public final class ExtenderBinder implements BindPlugin {
    private final List<HttpExtender> extenders;
    private final BindPlugin api;

    public ExtenderBinder(List<HttpExtender> extenders, BindPlugin api) {
        this.extenders = extenders.stream().filter(HttpExtender::isBinder).toList();
        this.api = api;
    }

    @Override
    public boolean bind(PodInfo info, String nodeName) {
        var pod = CachedPod.of(info);
        return extenders.stream()
                        .anyMatch(each -> each.isInterested(pod) && each.bind(pod.id(), nodeName))
                || api.bind(pod, nodeName);
    }
}
