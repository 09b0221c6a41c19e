package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.EffectivePodResources;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Objects;

/**
 * Rejects resizing a Pod beyond its node's allocatable resources (KEP-1287). Before 1.36, the node
 * reports such a resize as infeasible instead.
 */
public final class PodResizeValidator implements ValidatingAdmissionPlugin {

    private final @Nullable ServedResource nodes;
    private final boolean enabled;

    public PodResizeValidator(ServedResources resources) {
        this.nodes = resources.find("", "v1", "nodes");
        this.enabled = resources.kinds().release().isAtLeast(KubernetesRelease.V1_36);
    }

    @Override
    public String name() {
        return "PodResizeValidator";
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode old = request.oldObject();
        if (!enabled
                || request.operation() != Operation.UPDATE
                || old == null
                || !request.subresource().equals("resize")) {
            return;
        }
        ObjectNode pod = request.requireObject();
        String node = Json.text(pod, "spec", "nodeName");
        ResourceAmounts desired = requests(pod);
        if (node.isEmpty() || desired.equals(requests(old))) {
            return;
        }
        var found = nodes == null ? null : nodes.readCached(nodes.key("", node));
        if (found == null) {
            throw request.forbidden("node \"%s\" not found".formatted(node));
        }
        String excess =
                excess(
                        desired,
                        ResourceAmounts.of(Json.at(found.object(), "status", "allocatable")));
        if (!excess.isEmpty()) {
            throw AdmissionAttributes.of(request)
                    .forbidden("node didn't have enough allocatable resources: " + excess)
                    .withCause(new Cause("NodeCapacity", "", ""));
        }
    }

    private static ResourceAmounts requests(ObjectNode pod) {
        return EffectivePodResources.of(pod, "requests")
                .plus(ResourceAmounts.of(Json.at(pod, "spec", "overhead")));
    }

    private static String excess(ResourceAmounts desired, ResourceAmounts allocatable) {
        var parts = new ArrayList<String>();
        Quantity cpu = amount(desired, "cpu");
        if (cpu.compareTo(amount(allocatable, "cpu")) > 0) {
            parts.add(
                    "cpu, requested: %d, allocatable: %d"
                            .formatted(cpu.milliValue(), amount(allocatable, "cpu").milliValue()));
        }
        Quantity memory = amount(desired, "memory");
        if (memory.compareTo(amount(allocatable, "memory")) > 0) {
            parts.add(
                    "memory, requested: %d, allocatable: %d"
                            .formatted(memory.value(), amount(allocatable, "memory").value()));
        }
        return String.join("; ", parts);
    }

    private static Quantity amount(ResourceAmounts amounts, String name) {
        return Objects.requireNonNullElse(amounts.get(name), Quantity.ZERO);
    }
}
