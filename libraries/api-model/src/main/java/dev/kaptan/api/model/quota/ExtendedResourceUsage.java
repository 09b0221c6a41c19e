package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.resource.DeviceResourceNames;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** Counts the devices of a ResourceClaim as the extended resources of their classes (KEP-5004). */
record ExtendedResourceUsage(ClaimSurroundings objects) {

    private static final String REQUESTS = "requests.";

    private static final Comparator<ObjectNode> OLDEST_FIRST =
            Comparator.comparing(
                            (ObjectNode claim) -> Json.text(claim, "metadata", "creationTimestamp"))
                    .thenComparing(ExtendedResourceUsage::name);

    boolean matchesResource(String amount) {
        return amount.startsWith(REQUESTS)
                && amount.contains("/")
                && objects.deviceClasses().stream()
                        .flatMap(ExtendedResourceUsage::amountsOf)
                        .anyMatch(amount::equals);
    }

    /**
     * Returns the usage that no Pod has been charged for.
     *
     * @param devices the claim's devices by the name of their class
     */
    ResourceAmounts of(ObjectNode claim, ResourceAmounts devices, Instant now) {
        var usage = ResourceAmounts.NONE;
        for (var deviceClass : objects.deviceClasses()) {
            var count = devices.get(name(deviceClass));
            if (count != null) {
                usage =
                        usage.plus(
                                ResourceAmounts.each(
                                        count, amountsOf(deviceClass).toArray(String[]::new)));
            }
        }
        return usage.minus(usageOfPod(claim, now)).withoutZeros();
    }

    private static Stream<String> amountsOf(ObjectNode deviceClass) {
        var resource = Json.text(deviceClass, "spec", "extendedResourceName");
        return resource.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        REQUESTS + resource,
                        REQUESTS + DeviceResourceNames.CLASS_PREFIX + name(deviceClass));
    }

    /**
     * Anyone can mark a claim, so a Pod's requests cover only the one that it names, or else its
     * oldest.
     */
    private ResourceAmounts usageOfPod(ObjectNode claim, Instant now) {
        var owner = owner(claim);
        var namespace = Json.text(claim, "metadata", "namespace");
        var pod = owner.isEmpty() ? null : objects.pod(namespace, Json.text(owner, "name"));
        if (pod == null || !Json.text(pod, "metadata", "uid").equals(Json.text(owner, "uid"))) {
            return ResourceAmounts.NONE;
        }
        var named = Json.text(pod, "status", "extendedResourceClaimStatus", "resourceClaimName");
        boolean covered =
                named.isEmpty()
                        ? objects.claims(namespace).stream()
                                .filter(other ->
                                        Json.text(owner(other), "uid")
                                                .equals(Json.text(owner, "uid")))
                                .noneMatch(other -> OLDEST_FIRST.compare(other, claim) < 0)
                        : named.equals(name(claim));
        return covered ? new PodQuotaEvaluator().usage(pod, now) : ResourceAmounts.NONE;
    }

    /**
     * Returns the reference to the Pod whose extended resources a claim has; empty if there is
     * none.
     */
    private static ObjectNode owner(ObjectNode claim) {
        boolean marked =
                Json.text(claim, "metadata", "annotations", DeviceResourceNames.CLAIM_ANNOTATION)
                        .equals("true");
        return Json.objectsAt(claim, "metadata", "ownerReferences").stream()
                .filter(owner -> marked && owner.path("controller").asBoolean(false))
                .findFirst()
                .orElseGet(Json::object);
    }

    private static String name(ObjectNode object) {
        return Json.text(object, "metadata", "name");
    }
}
