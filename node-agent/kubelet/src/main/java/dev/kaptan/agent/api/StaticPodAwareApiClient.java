package dev.kaptan.agent.api;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.agent.worker.PodApiWriter;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;

/**
 * Creates and deletes mirror Pods, and writes Pod status; a static Pod's status goes to its mirror
 * Pod.
 */
public final class StaticPodAwareApiClient
        implements PodApiWriter, MirrorPodSyncer.MirrorPodClient {
    private final KubernetesClient client;
    private final PodApiWriter api;
    private final NodePodSource pods;

    public StaticPodAwareApiClient(KubernetesClient client, PodApiWriter api, NodePodSource pods) {
        this.client = client;
        this.api = api;
        this.pods = pods;
    }

    /**
     * Writes a Pod's status. For a static Pod that has no mirror Pod yet, writes nothing and
     * returns null.
     */
    @Override
    public @Nullable Pod updateStatus(Pod pod, PodStatus status) {
        if (!PodAccessors.isStatic(pod)) {
            return api.updateStatus(pod, status);
        }
        var mirror = pods.mirrorPod(pod);
        var written = mirror == null ? null : api.updateStatus(mirror, status);
        return written == null ? null : NodePodSource.withMirrorStatus(pod, written);
    }

    @Override
    public void create(Pod mirror) {
        try {
            client.resource(mirror).create();
        } catch (KubernetesClientException e) {
            if (e.getCode()
                    != HttpURLConnection
                            .HTTP_CONFLICT) { // a conflict means it was created since the last sync
                throw e;
            }
        }
    }

    @Override
    public void delete(Pod pod) {
        api.delete(pod);
    }
}
