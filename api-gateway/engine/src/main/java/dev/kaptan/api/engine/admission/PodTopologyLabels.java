package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Copies the zone and region of a Node to the Pods that are assigned to it (KEP-4742). */
public final class PodTopologyLabels implements MutatingAdmissionPlugin {

    private static final List<String> LABELS =
            List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region");

    private final @Nullable ServedResource nodes;
    private final boolean enabled;

    public PodTopologyLabels(ServedResources resources) {
        nodes = resources.find("", "v1", "nodes");
        enabled = resources.kinds().release().enables(FeatureGate.POD_TOPOLOGY_LABELS_ADMISSION);
    }

    @Override
    public String name() {
        return "PodTopologyLabels";
    }

    @Override
    public boolean handles(Operation operation) {
        return enabled && operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        String node = assignedNode(request);
        if (nodes == null || node.isEmpty()) {
            return;
        }
        JsonNode labels = nodes.labels(nodes.key("", node));
        for (String label : LABELS) {
            if (labels.has(label)) {
                Json.ensureObject(request.requireObject(), "metadata", "labels")
                        .set(label, labels.get(label));
            }
        }
    }

    /** As upstream, the legacy resource {@code bindings} is not covered. */
    private static String assignedNode(AdmissionRequest request) {
        var kind = AdmissionAttributes.of(request).served().kind();
        if (!kind.group().isEmpty() || !kind.plural().equals("pods")) {
            return "";
        }
        ObjectNode object = request.requireObject();
        return switch (request.subresource()) {
            case "" -> Json.text(object, "spec", "nodeName");
            case "binding" ->
                    Json.text(object, "target", "kind").equals("Node")
                            ? Json.text(object, "target", "name")
                            : "";
            default -> "";
        };
    }
}
