package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/**
 * Converts fabric8 objects to the JSON that quota evaluators read. Pods and ResourceQuotas are
 * converted often, so only their relevant fields are copied.
 */
final class QuotaJsonConverter {

    private final KubernetesSerialization serialization;

    QuotaJsonConverter(KubernetesSerialization serialization) {
        this.serialization = serialization;
    }

    ObjectNode of(HasMetadata object) {
        return switch (object) {
            case Pod pod -> ofPod(pod);
            case ResourceQuota quota -> ofQuota(quota);
            default -> convertFully(object);
        };
    }

    ObjectNode convertFully(Object object) {
        return (ObjectNode) Json.parse(serialization.asJson(object));
    }

    private ObjectNode ofQuota(ResourceQuota quota) {
        ObjectNode tree = Json.object();
        text(tree.putObject("metadata"), "name", quota.getMetadata().getName());
        var desired = quota.getSpec();
        if (desired != null) {
            ObjectNode spec = tree.putObject("spec");
            amounts(spec, "hard", desired.getHard());
            var scopes = spec.putArray("scopes");
            desired.getScopes().forEach(scopes::add);
            if (desired.getScopeSelector() != null) {
                spec.set("scopeSelector", convertFully(desired.getScopeSelector()));
            }
        }
        var enforced = quota.getStatus();
        if (enforced != null) {
            ObjectNode status = tree.putObject("status");
            amounts(status, "hard", enforced.getHard());
            amounts(status, "used", enforced.getUsed());
        }
        return tree;
    }

    private ObjectNode ofPod(Pod pod) {
        ObjectNode tree = Json.object();
        ObjectNode metadata = tree.putObject("metadata");
        text(metadata, "deletionTimestamp", pod.getMetadata().getDeletionTimestamp());
        number(
                metadata,
                "deletionGracePeriodSeconds",
                pod.getMetadata().getDeletionGracePeriodSeconds());
        if (pod.getStatus() != null) {
            text(tree.putObject("status"), "phase", pod.getStatus().getPhase());
        }
        var spec = pod.getSpec();
        ObjectNode fields = tree.putObject("spec");
        number(fields, "activeDeadlineSeconds", spec.getActiveDeadlineSeconds());
        text(fields, "priorityClassName", spec.getPriorityClassName());
        containers(fields, "containers", spec.getContainers());
        containers(fields, "initContainers", spec.getInitContainers());
        amounts(fields, "overhead", spec.getOverhead());
        if (spec.getResources() != null) {
            ObjectNode resources = fields.putObject("resources");
            amounts(resources, "requests", spec.getResources().getRequests());
            amounts(resources, "limits", spec.getResources().getLimits());
        }
        Affinity affinity = spec.getAffinity();
        if (affinity != null) {
            fields.set("affinity", convertFully(affinity));
        }
        return tree;
    }

    private static void containers(ObjectNode spec, String list, List<Container> containers) {
        var array = spec.putArray(list);
        for (Container container : containers) {
            ObjectNode tree = array.addObject();
            text(tree, "restartPolicy", container.getRestartPolicy());
            if (container.getResources() != null) {
                ObjectNode resources = tree.putObject("resources");
                amounts(resources, "requests", container.getResources().getRequests());
                amounts(resources, "limits", container.getResources().getLimits());
            }
        }
    }

    private static void text(ObjectNode tree, String field, @Nullable String value) {
        if (value != null) {
            tree.put(field, value);
        }
    }

    private static void number(ObjectNode tree, String field, @Nullable Long value) {
        if (value != null) {
            tree.put(field, value);
        }
    }

    private static void amounts(
            ObjectNode tree, String field, @Nullable Map<String, Quantity> amounts) {
        if (amounts != null && !amounts.isEmpty()) {
            ObjectNode list = tree.putObject(field);
            amounts.forEach((name, amount) -> list.put(name, amount.toString()));
        }
    }
}
