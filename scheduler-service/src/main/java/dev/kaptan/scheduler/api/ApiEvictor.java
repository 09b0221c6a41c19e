package dev.kaptan.scheduler.api;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.scheduler.loop.Evictor;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Deletes preemption victims. It first sets the {@code DisruptionTarget} condition, so that
 * controllers can tell preemption from failure (KEP-3329), and records an Event that names the
 * preemptor.
 */
public final class ApiEvictor implements Evictor {

    private final KubernetesClient client;
    private final RawApiRequestSender requests;
    private final EventRecorder events;
    private final InstantSource clock;

    public ApiEvictor(KubernetesClient client, EventRecorder events, InstantSource clock) {
        this.client = client;
        this.requests = new RawApiRequestSender(client);
        this.events = events;
        this.clock = clock;
    }

    @Override
    public void evict(CachedPod victim, CachedPod preemptor) {
        PodId name = victim.id();
        String path = "/api/v1/namespaces/" + name.namespace() + "/pods/" + name.name();
        requests.send(
                "PATCH",
                path + "/status",
                "application/strategic-merge-patch+json",
                client.getKubernetesSerialization().asJson(disruptionPatch(victim, preemptor)));
        var onlyThatOne = Map.of("preconditions", Map.of("uid", name.uid()));
        requests.send(
                "DELETE",
                path,
                "application/json",
                client.getKubernetesSerialization().asJson(onlyThatOne));
        String message = "Preempted by pod " + preemptor.uid() + " on node " + victim.nodeName();
        events.record(
                ApiSchedulingReporter.reference(name), EventType.NORMAL, "Preempted", message);
    }

    private Map<String, Object> disruptionPatch(CachedPod victim, CachedPod preemptor) {
        var condition =
                Map.of(
                        "type",
                        "DisruptionTarget",
                        "status",
                        "True",
                        "observedGeneration",
                        victim.stage().generation(),
                        "reason",
                        "PreemptionByScheduler",
                        "message",
                        preemptor.schedulerName()
                                + ": preempting to accommodate a higher priority pod",
                        "lastTransitionTime",
                        ApiTimestamps.seconds(clock.instant()));
        // The UID prevents patching a recreated Pod with the same name.
        return Map.of(
                "metadata",
                Map.of("uid", victim.uid()),
                "status",
                Map.of("conditions", List.of(condition)));
    }
}
