package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.PredicateFailure.InsufficientResource;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.resource.PodQos;
import dev.kaptan.helpers.resource.QosClass;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the Pods to preempt for a critical Pod, like upstream's {@code getPodsToPreempt}.
 * Guaranteed Pods are selected only if the others do not free enough. Within a QoS class, fewer and
 * smaller Pods are preferred.
 */
final class PreemptionVictimSelector {
    private static final Comparator<AdmittedPod> SMALLEST =
            Comparator.comparingLong((AdmittedPod admittedPod) -> admittedPod.amount("memory"))
                    .thenComparingLong(admittedPod -> admittedPod.amount("cpu"));

    private PreemptionVictimSelector() {}

    /**
     * Returns the victims, or null if even all preemptable Pods would not free enough resources.
     */
    static @Nullable List<AdmittedPod> of(
            Pod critical,
            Collection<AdmittedPod> residents,
            Collection<InsufficientResource> shortages) {
        var missing = new LinkedHashMap<String, Long>();
        shortages.forEach(insufficientResource ->
                missing.put(insufficientResource.resource(), insufficientResource.missing()));
        var lesser =
                residents.stream()
                        .filter(admittedPod -> isPreemptable(critical, admittedPod.pod()))
                        .collect(
                                Collectors.groupingBy(admittedPod -> PodQos.of(admittedPod.pod())));
        var bestEffort = lesser.getOrDefault(QosClass.BEST_EFFORT, List.of());
        var burstable = lesser.getOrDefault(QosClass.BURSTABLE, List.of());
        var guaranteed = lesser.getOrDefault(QosClass.GUARANTEED, List.of());
        if (!remainingAfter(missing, join(bestEffort, burstable, guaranteed)).isEmpty()) {
            return null;
        }
        var last = selectFewest(guaranteed, remainingAfter(missing, join(bestEffort, burstable)));
        var second = selectFewest(burstable, remainingAfter(missing, join(bestEffort, last)));
        var first = selectFewest(bestEffort, remainingAfter(missing, join(second, last)));
        return join(first, second, last);
    }

    /**
     * Returns whether the critical Pod may preempt the other Pod (upstream's {@code Preemptable}).
     */
    private static boolean isPreemptable(Pod critical, Pod other) {
        var own = critical.getSpec().getPriority();
        var theirs = other.getSpec().getPriority();
        return !PodAccessors.isCritical(other) || (own != null && theirs != null && own > theirs);
    }

    @SafeVarargs
    private static List<AdmittedPod> join(List<AdmittedPod>... lists) {
        return Stream.of(lists).flatMap(List::stream).toList();
    }

    /** Returns the resources still missing after the given Pods are removed. */
    private static Map<String, Long> remainingAfter(
            Map<String, Long> missing, List<AdmittedPod> gone) {
        var left = new LinkedHashMap<String, Long>();
        missing.forEach((resource, amount) -> {
            long rest = amount - gone.stream().mapToLong(pod -> pod.amount(resource)).sum();
            if (rest > 0) {
                left.put(resource, rest);
            }
        });
        return left;
    }

    /**
     * Greedily selects the Pods that best cover the missing resources, until nothing is missing.
     */
    private static List<AdmittedPod> selectFewest(
            List<AdmittedPod> pods, Map<String, Long> missing) {
        var candidates = new ArrayList<>(pods);
        var chosen = new ArrayList<AdmittedPod>();
        var left = missing;
        while (!left.isEmpty()) {
            var still = left;
            var best =
                    candidates.stream()
                            .min(
                                    Comparator.comparingDouble(
                                                    (AdmittedPod pod) -> distance(pod, still))
                                            .thenComparing(SMALLEST))
                            .orElseThrow();
            candidates.remove(best);
            chosen.add(best);
            left = remainingAfter(left, List.of(best));
        }
        return chosen;
    }

    /**
     * Scores the shortage that remains after removing the Pod; lower is better. All resources have
     * equal weight.
     */
    private static double distance(AdmittedPod pod, Map<String, Long> missing) {
        double sum = 0;
        for (var entry : missing.entrySet()) {
            double rest = entry.getValue() - pod.amount(entry.getKey());
            sum += rest > 0 ? Math.pow(rest / entry.getValue(), 2) : 0;
        }
        return sum;
    }
}
