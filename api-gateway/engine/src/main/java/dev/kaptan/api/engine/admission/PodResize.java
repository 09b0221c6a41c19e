package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.Amounts;
import dev.kaptan.api.model.quota.PodAmounts;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Objects;

/** Refuses to resize a Pod beyond what its node has at all (KEP-1287). */
public final class PodResize implements AdmissionPlugin {

    private final @Nullable Resource nodes;

    public PodResize(Resources resources) {
        this.nodes = resources.find("", "v1", "nodes");
    }

    @Override
    public String name() {
        return "PodResizeValidator";
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode old = request.old();
        if (request.operation() != Operation.UPDATE
                || old == null
                || !request.subresource().equals("resize")) {
            return;
        }
        ObjectNode pod = request.requireObject();
        String node = Json.text(pod, "spec", "nodeName");
        Amounts wanted = requests(pod);
        if (node.isEmpty() || wanted.equals(requests(old))) {
            return;
        }
        var found = nodes == null ? null : nodes.base(nodes.key("", node));
        if (found == null) {
            throw request.forbidden("node \"%s\" not found".formatted(node));
        }
        String excess =
                excess(wanted, Amounts.of(Json.at(found.object(), "status", "allocatable")));
        if (!excess.isEmpty()) {
            throw request.forbidden("node didn't have enough allocatable resources: " + excess);
        }
    }

    private static Amounts requests(ObjectNode pod) {
        return PodAmounts.of(pod, "requests").plus(Amounts.of(Json.at(pod, "spec", "overhead")));
    }

    private static String excess(Amounts wanted, Amounts allocatable) {
        var parts = new ArrayList<String>();
        Quantity cpu = amount(wanted, "cpu");
        if (cpu.compareTo(amount(allocatable, "cpu")) > 0) {
            parts.add(
                    "cpu, requested: %d, allocatable: %d"
                            .formatted(cpu.milliValue(), amount(allocatable, "cpu").milliValue()));
        }
        Quantity memory = amount(wanted, "memory");
        if (memory.compareTo(amount(allocatable, "memory")) > 0) {
            parts.add(
                    "memory, requested: %d, allocatable: %d"
                            .formatted(memory.value(), amount(allocatable, "memory").value()));
        }
        return String.join("; ", parts);
    }

    private static Quantity amount(Amounts amounts, String name) {
        return Objects.requireNonNullElse(amounts.get(name), Quantity.ZERO);
    }
}
