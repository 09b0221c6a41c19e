package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.PredicateFailure.InsufficientResource;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.QosClass;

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
 * Chooses the Pods that leave for a critical one: none that is guaranteed its resources where
 * others will do, then as few as possible, then the smallest (upstream's {@code getPodsToPreempt}).
 * Pure.
 */
final class PreemptionVictims {
    private static final Comparator<AdmittedPod> SMALLEST =
            Comparator.comparingLong((AdmittedPod resident) -> resident.amount("memory"))
                    .thenComparingLong(resident -> resident.amount("cpu"));

    private PreemptionVictims() {}

    /** Null where not even all of lower rank together would make room. */
    static @Nullable List<AdmittedPod> of(
            Pod critical, Collection<AdmittedPod> residents, Collection<InsufficientResource> shortages) {
        var missing = new LinkedHashMap<String, Long>();
        shortages.forEach(shortage -> missing.put(shortage.resource(), shortage.missing()));
        var lesser =
                residents.stream()
                        .filter(resident -> goesFor(critical, resident.pod()))
                        .collect(Collectors.groupingBy(resident -> QosClass.of(resident.pod())));
        var bestEffort = lesser.getOrDefault(QosClass.BEST_EFFORT, List.of());
        var burstable = lesser.getOrDefault(QosClass.BURSTABLE, List.of());
        var guaranteed = lesser.getOrDefault(QosClass.GUARANTEED, List.of());
        if (!without(missing, join(bestEffort, burstable, guaranteed)).isEmpty()) {
            return null;
        }
        var last = fewest(guaranteed, without(missing, join(bestEffort, burstable)));
        var second = fewest(burstable, without(missing, join(bestEffort, last)));
        var first = fewest(bestEffort, without(missing, join(second, last)));
        return join(first, second, last);
    }

    /** Upstream's {@code Preemptable}. */
    private static boolean goesFor(Pod critical, Pod other) {
        var own = critical.getSpec().getPriority();
        var theirs = other.getSpec().getPriority();
        return !PodAccessors.critical(other) || (own != null && theirs != null && own > theirs);
    }

    @SafeVarargs
    private static List<AdmittedPod> join(List<AdmittedPod>... lists) {
        return Stream.of(lists).flatMap(List::stream).toList();
    }

    /** What is still missing once those have left. */
    private static Map<String, Long> without(Map<String, Long> missing, List<AdmittedPod> gone) {
        var left = new LinkedHashMap<String, Long>();
        missing.forEach((resource, amount) -> {
            long rest = amount - gone.stream().mapToLong(pod -> pod.amount(resource)).sum();
            if (rest > 0) {
                left.put(resource, rest);
            }
        });
        return left;
    }

    /** Takes the Pod that helps most, again and again, until nothing is missing. */
    private static List<AdmittedPod> fewest(List<AdmittedPod> pods, Map<String, Long> missing) {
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
            left = without(left, List.of(best));
        }
        return chosen;
    }

    /** How far the Pod is from giving back all that is missing; each resource counts alike. */
    private static double distance(AdmittedPod pod, Map<String, Long> missing) {
        double sum = 0;
        for (var entry : missing.entrySet()) {
            double rest = entry.getValue() - pod.amount(entry.getKey());
            sum += rest > 0 ? Math.pow(rest / entry.getValue(), 2) : 0;
        }
        return sum;
    }
}
