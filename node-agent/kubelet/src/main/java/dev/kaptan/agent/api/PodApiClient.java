package dev.kaptan.agent.api;

import dev.kaptan.agent.status.PodStatusGenerator;
import dev.kaptan.agent.worker.PodApiWriter;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Updates Pod statuses and deletes terminated Pods. */
public final class PodApiClient implements PodApiWriter {
    private static final int MAX_ATTEMPTS = 4;

    private final KubernetesClient client;

    public PodApiClient(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public @Nullable Pod updateStatus(Pod pod, PodStatus status) {
        var base = pod;
        for (int tried = 1; ; tried++) {
            try {
                return put(base, status);
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return null;
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || tried == MAX_ATTEMPTS) {
                    throw e;
                }
            }
            var current = get(pod);
            if (current == null || !sameUid(current, pod)) {
                return null;
            }
            base = current;
        }
    }

    private Pod put(Pod base, PodStatus status) {
        var body = new PodBuilder(base).withStatus(withExternalFields(base, status)).build();
        return client.pods()
                .inNamespace(base.getMetadata().getNamespace())
                .resource(body)
                .updateStatus();
    }

    /**
     * Keeps the conditions and claim names that other writers set since the status was computed.
     */
    private static PodStatus withExternalFields(Pod base, PodStatus status) {
        var conditions = new LinkedHashMap<String, PodCondition>();
        status.getConditions().forEach(condition -> conditions.put(condition.getType(), condition));
        if (base.getStatus() != null) {
            base.getStatus().getConditions().stream()
                    .filter(condition -> !PodStatusGenerator.ownsCondition(condition.getType()))
                    .forEach(condition ->
                            conditions.merge(
                                    condition.getType(),
                                    condition,
                                    (own, stored) ->
                                            PodStatusGenerator.isEviction(own) ? own : stored));
        }
        var whole = new PodStatusBuilder(status).withConditions(List.copyOf(conditions.values()));
        PodStatusGenerator.keepClaims(whole, base.getStatus());
        return whole.build();
    }

    private @Nullable Pod get(Pod pod) {
        return client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .get();
    }

    private static boolean sameUid(Pod one, Pod other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    @Override
    public void delete(Pod pod) {
        var meta = pod.getMetadata();
        var path = "/api/v1/namespaces/%s/pods/%s".formatted(meta.getNamespace(), meta.getName());
        var options =
                Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "DeleteOptions",
                        "gracePeriodSeconds",
                        0,
                        "preconditions",
                        Map.of("uid", meta.getUid()));
        try {
            client.raw(path, "DELETE", options);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND
                    && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
