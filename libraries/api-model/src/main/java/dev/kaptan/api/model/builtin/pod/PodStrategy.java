package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for Pods, based on upstream's registry/core/pod. */
public final class PodStrategy implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode pod) {
        if (pod.get("spec") instanceof ObjectNode spec) {
            PodDefaults.applyToPod(spec);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode pod) {
        KindStrategySupport.initGeneration(pod);
        ObjectNode status = pod.putObject("status");
        status.put("phase", "Pending").put("qosClass", PodQos.of(pod).apiName());
        if (!Json.at(pod, "spec", "schedulingGates").isEmpty()) {
            status.putArray("conditions")
                    .addObject()
                    .put("type", "PodScheduled")
                    .put("status", "False")
                    .put("reason", "SchedulingGated")
                    .put("message", "Scheduling is blocked due to non-empty scheduling gates");
        }
    }

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        KindStrategySupport.restoreField(pod, old, "status");
        KindStrategySupport.bumpGenerationIfChanged(pod, old);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode pod, ObjectNode old) {
        KindStrategySupport.restoreField(pod, old, "spec");
        KindStrategySupport.restoreMetadataField(pod, old, "ownerReferences");
        KindStrategySupport.restoreMetadataField(pod, old, "generation");
        ObjectNode status = Json.ensureObject(pod, "status");
        if (!status.has("qosClass") && Json.at(old, "status").has("qosClass")) {
            status.set("qosClass", Json.at(old, "status", "qosClass"));
        }
    }

    @Override
    public @Nullable SubresourceStrategy subresourceStrategy(String subresource) {
        return PodSubresourceStrategies.of(subresource);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode pod) {
        return PodCreateValidation.validateCreate(pod);
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode pod, ObjectNode old) {
        return PodUpdateValidation.validate(pod, old);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode pod, ObjectNode old) {
        return PodUpdateValidation.validateStatus(pod, old);
    }

    /**
     * Warns only on create, as upstream does, because Pod updates are frequent and rarely made by
     * users.
     */
    @Override
    public List<String> warnings(ObjectNode pod, @Nullable ObjectNode old) {
        return old == null ? PodWarnings.of(pod.path("spec"), "spec") : List.of();
    }

    @Override
    public @Nullable Long gracePeriodSeconds(ObjectNode pod, @Nullable Long requested) {
        String phase = Json.text(pod, "status", "phase");
        boolean ended = phase.equals("Succeeded") || phase.equals("Failed");
        if (ended || Json.text(pod, "spec", "nodeName").isEmpty()) {
            return 0L;
        }
        long period =
                requested != null
                        ? requested
                        : Json.at(pod, "spec", "terminationGracePeriodSeconds").asLong(0);
        return period < 0 ? 1 : period;
    }
}
