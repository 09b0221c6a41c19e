package dev.kaptan.agent.api;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.agent.worker.PodApi;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;

/** Writes what becomes of static Pods to their mirrors, and of all others to themselves. */
public final class StaticPodApi implements PodApi, MirrorPodSyncer.MirrorPodClient {
    private final KubernetesClient client;
    private final PodApi api;
    private final NodePodSource pods;

    public StaticPodApi(KubernetesClient client, PodApi api, NodePodSource pods) {
        this.client = client;
        this.api = api;
        this.pods = pods;
    }

    /** Null for a static Pod without a mirror: its status is written when that is there. */
    @Override
    public @Nullable Pod updateStatus(Pod pod, PodStatus status) {
        if (!PodAccessors.isStatic(pod)) {
            return api.updateStatus(pod, status);
        }
        var mirror = pods.mirror(pod);
        var written = mirror == null ? null : api.updateStatus(mirror, status);
        return written == null ? null : NodePodSource.shown(pod, written);
    }

    @Override
    public void create(Pod mirror) {
        try {
            client.resource(mirror).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) { // there since the last look
                throw e;
            }
        }
    }

    @Override
    public void delete(Pod pod) {
        api.delete(pod);
    }
}
