package dev.kaptan.scheduler.api;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.scheduler.loop.SchedulingReporter;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports scheduling results as Events and the {@code PodScheduled} condition, with upstream's
 * messages.
 */
public final class ApiSchedulingReporter implements SchedulingReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ApiSchedulingReporter.class);

    private final KubernetesClient client;
    private final ServerRelease release;
    private final RawApiRequestSender requests;
    private final EventRecorder events;
    private final InstantSource clock;

    /** Whether a Forbidden response has been logged, so that the warning appears only once. */
    private final AtomicBoolean forbiddenLogged = new AtomicBoolean();

    public ApiSchedulingReporter(
            KubernetesClient client,
            ServerRelease release,
            EventRecorder events,
            InstantSource clock) {
        this.release = release;
        this.client = client;
        this.requests = new RawApiRequestSender(client);
        this.events = events;
        this.clock = clock;
    }

    @Override
    public void scheduled(CachedPod pod, String nodeName) {
        String message = "Successfully assigned " + pod.id() + " to " + nodeName;
        events.withSource(pod.schedulerName())
                .record(reference(pod.id()), EventType.NORMAL, "Scheduled", message);
    }

    @Override
    public void nominate(CachedPod pod, @Nullable String nodeName) {
        try {
            if (release.get().enables(FeatureGate.NOMINATED_NODE_NAME_FOR_EXPECTATION)) {
                patch(pod.id(), Map.of("nominatedNodeName", nodeName == null ? "" : nodeName));
            }
        } catch (ApiRequestException | KubernetesClientException rejected) {
            LOG.debug("failed to nominate a Node for {}: {}", pod.id(), rejected.getMessage());
        }
    }

    @Override
    public void unschedulable(CachedPod pod, String message, @Nullable String nominatedNode) {
        report(pod, "Unschedulable", message, nominatedNode);
    }

    @Override
    public void failed(CachedPod pod, String message) {
        report(pod, "SchedulerError", worded(message), null);
    }

    private String worded(String message) {
        try {
            return ReleaseMessages.of(release.get(), message);
        } catch (KubernetesClientException unreachable) {
            return message;
        }
    }

    private void report(
            CachedPod pod, String reason, String message, @Nullable String nominatedNode) {
        events.withSource(pod.schedulerName())
                .record(reference(pod.id()), EventType.WARNING, "FailedScheduling", message);
        if (message.equals(pod.stage().unschedulableMessage()) && nominatedNode == null) {
            return;
        }
        try {
            patch(pod.id(), status(condition(pod, reason, message), nominatedNode));
            forbiddenLogged.set(false);
        } catch (ApiRequestException rejected) {
            if (rejected.forbidden() && !forbiddenLogged.getAndSet(true)) {
                LOG.warn(
                        "not permitted to report why Pods are pending ({}): {}",
                        message,
                        rejected.getMessage());
            } else {
                LOG.debug(
                        "failed to write the condition of {}: {}", pod.id(), rejected.getMessage());
            }
        }
    }

    private Map<String, Object> condition(CachedPod pod, String reason, String message) {
        var condition = new LinkedHashMap<String, Object>();
        condition.put("type", "PodScheduled");
        condition.put("status", "False");
        condition.put("reason", reason);
        condition.put("message", message);
        condition.put("observedGeneration", pod.stage().generation());
        if (pod.stage().unschedulableMessage() == null) {
            condition.put("lastTransitionTime", ApiTimestamps.seconds(clock.instant()));
        }
        return condition;
    }

    private static Map<String, Object> status(
            Map<String, Object> condition, @Nullable String nominatedNode) {
        var status = new LinkedHashMap<String, Object>();
        status.put("conditions", List.of(condition));
        if (nominatedNode != null) {
            status.put("nominatedNodeName", nominatedNode);
        }
        return status;
    }

    private void patch(PodId name, Map<String, Object> status) {
        // The UID prevents patching a recreated Pod with the same name.
        var patch = Map.of("metadata", Map.of("uid", name.uid()), "status", status);
        requests.send(
                "PATCH",
                "/api/v1/namespaces/" + name.namespace() + "/pods/" + name.name() + "/status",
                "application/strategic-merge-patch+json",
                client.getKubernetesSerialization().asJson(patch));
    }

    static ObjectReference reference(PodId pod) {
        return new ObjectReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Pod")
                .withNamespace(pod.namespace())
                .withName(pod.name())
                .withUid(pod.uid())
                .build();
    }
}
