package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.StrategySteps;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Pods, as upstream's registry/core/pod treats them. */
public final class PodStrategy implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode pod) {
        if (pod.get("spec") instanceof ObjectNode spec) {
            PodDefaults.applyToPod(spec);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode pod) {
        StrategySteps.firstGeneration(pod);
        ObjectNode status = pod.putObject("status");
        status.put("phase", "Pending").put("qosClass", QosClass.of(pod).text());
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
        StrategySteps.keep(pod, old, "status");
        StrategySteps.countGeneration(pod, old);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode pod, ObjectNode old) {
        StrategySteps.keep(pod, old, "spec");
        StrategySteps.keepMetadata(pod, old, "ownerReferences");
        StrategySteps.keepMetadata(pod, old, "generation");
        ObjectNode status = Json.ensureObject(pod, "status");
        if (!status.has("qosClass") && Json.at(old, "status").has("qosClass")) {
            status.set("qosClass", Json.at(old, "status", "qosClass"));
        }
    }

    @Override
    public @Nullable SubresourceStrategy part(String subresource) {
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

    /** Of creations only, as upstream: updates of pods are frequent and seldom made by people. */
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
