package dev.kaptan.agent.spec;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * The quality of service class of a Pod. It determines which containers the kernel kills first when
 * memory runs out.
 */
public enum QosClass {
    GUARANTEED("Guaranteed"),
    BURSTABLE("Burstable"),
    BEST_EFFORT("BestEffort");

    private static final List<String> COUNTED = List.of("cpu", "memory");

    private final String apiName;

    QosClass(String apiName) {
        this.apiName = apiName;
    }

    public String apiName() {
        return apiName;
    }

    /** Pod-level resources take precedence over those of the containers (KEP-2837). */
    public static QosClass of(Pod pod) {
        var ofPod = pod.getSpec().getResources();
        var all =
                ofPod != null
                        ? List.of(ofPod)
                        : PodContainer.all(pod).stream()
                                .map(container -> container.spec().getResources())
                                .map(own -> own == null ? new ResourceRequirements() : own)
                                .toList();
        if (all.stream().allMatch(r -> counted(requests(r)) + counted(limits(r)) == 0)) {
            return BEST_EFFORT;
        }
        return all.stream().allMatch(QosClass::guaranteed) ? GUARANTEED : BURSTABLE;
    }

    private static boolean guaranteed(ResourceRequirements resources) {
        var limits = limits(resources);
        var requests = requests(resources);
        return COUNTED.stream()
                .allMatch(name ->
                        positive(limits, name)
                                && requests.containsKey(name)
                                && amount(requests, name).compareTo(amount(limits, name)) == 0);
    }

    private static long counted(Map<String, Quantity> resources) {
        return COUNTED.stream().filter(name -> positive(resources, name)).count();
    }

    private static boolean positive(Map<String, Quantity> resources, String name) {
        return resources.containsKey(name) && amount(resources, name).signum() > 0;
    }

    private static BigDecimal amount(Map<String, Quantity> resources, String name) {
        return Quantity.getAmountInBytes(resources.get(name));
    }

    private static Map<String, Quantity> requests(ResourceRequirements resources) {
        return resources.getRequests() == null ? Map.of() : resources.getRequests();
    }

    private static Map<String, Quantity> limits(ResourceRequirements resources) {
        return resources.getLimits() == null ? Map.of() : resources.getLimits();
    }
}
