package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.quota.PodQos;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.resource.QosClass;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for Pods, based on upstream's registry/core/pod. */
public final class PodStrategy implements KindStrategy {
    private final KubernetesRelease release;

    public PodStrategy(KubernetesRelease release) {
        this.release = release;
    }

    @Override
    public void applyDefaults(ObjectNode pod) {
        if (pod.get("spec") instanceof ObjectNode spec) {
            PodDefaults.applyToPod(spec);
            if (!defaultsResourcesLate()) {
                PodLevelResources.applyEarlyDefaults(spec);
            }
        }
        if (Json.at(pod, "metadata").has("uid")) { // Admission rejects it in a new Pod.
            PodDefaults.dropEmptyOverhead(pod.path("spec"));
        }
        if (pod.get("status") instanceof ObjectNode status) {
            PodStatusRules.applyDefaults(status);
        }
    }

    private boolean defaultsResourcesLate() {
        return release.enables(FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING);
    }

    @Override
    public List<String> conversionWarnings(ObjectNode pod) {
        return PodAnnotations.appArmorWarnings(Field.of(pod));
    }

    @Override
    public void prepareForCreate(ObjectNode pod) {
        KindStrategySupport.initGeneration(pod);
        limitGracePeriod(pod);
        MatchLabelKeys.mergeIntoSelectors(Field.of(pod));
        PodAnnotations.copyAppArmorProfiles(Field.of(pod));
        if (defaultsResourcesLate()) {
            pod.remove("status");
            PodLevelResources.applyDefaults(Json.ensureObject(pod, "spec"));
        }
        String qosClass = qosClass(pod);
        ObjectNode status =
                pod.putObject("status").put("phase", "Pending").put("qosClass", qosClass);
        if (!Json.at(pod, "spec", "schedulingGates").isEmpty()) {
            status.putArray("conditions")
                    .addObject()
                    .put("type", "PodScheduled")
                    .put("status", "False")
                    .put("lastTransitionTime", Json.text(pod, "metadata", "creationTimestamp"))
                    .put("reason", "SchedulingGated")
                    .put("message", "Scheduling is blocked due to non-empty scheduling gates");
        }
    }

    /**
     * Earlier releases keep the client's class, and take empty Pod-level resources for none at all.
     */
    private String qosClass(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        boolean hidesContainers =
                spec.has("resources")
                        && !PodLevelResources.isUsed(spec)
                        && !release.enables(FeatureGate.POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS);
        return pod.at("/status/qosClass")
                .asString((hidesContainers ? QosClass.BEST_EFFORT : PodQos.of(pod)).apiName());
    }

    @Override
    public void prepareForUpdate(ObjectNode pod, ObjectNode old) {
        if (defaultsResourcesLate()) {
            PodLevelResources.keepIfUnset(pod, old);
        }
        limitGracePeriod(pod);
        KindStrategySupport.restoreField(pod, old, "status");
        KindStrategySupport.bumpGenerationIfChanged(pod, old);
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode pod, ObjectNode old) {
        KindStrategySupport.restoreField(pod, old, "spec");
        KindStrategySupport.restoreMetadataField(pod, old, "ownerReferences");
        KindStrategySupport.restoreMetadataField(pod, old, "generation");
        PodStatusRules.preserve(Json.ensureObject(pod, "status"), old.path("status"));
        if (release.isAtLeast(KubernetesRelease.V1_37)) {
            PodStatusRules.preserveClaims(Json.ensureObject(pod, "status"), old.path("status"));
        }
    }

    @Override
    public @Nullable SubresourceStrategy subresourceStrategy(String subresource) {
        return PodSubresourceStrategies.of(subresource, release);
    }

    @Override
    public void validateCreate(Field pod) {
        PodCreateValidation.validateCreate(pod);
    }

    @Override
    public void validateUpdate(Field pod, Field old) {
        PodUpdateValidation.validate(pod, old);
    }

    @Override
    public void validateStatusUpdate(Field pod, Field old) {
        PodStatusRules.validate(pod, old);
    }

    @Override
    public List<String> statusWarnings(ObjectNode pod) {
        return PodStatusRules.warnings(pod);
    }

    /**
     * Warns only on create, as upstream does, because Pod updates are frequent and rarely made by
     * users.
     */
    @Override
    public List<String> warnings(ObjectNode pod, @Nullable ObjectNode old) {
        return old == null ? PodWarnings.ofPod(pod) : List.of();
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

    private static void limitGracePeriod(ObjectNode pod) {
        if (Json.at(pod, "spec", "terminationGracePeriodSeconds").asLong(0) < 0) {
            Json.ensureObject(pod, "spec").put("terminationGracePeriodSeconds", 1);
        }
    }
}
