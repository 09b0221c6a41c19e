package dev.kaptan.controller.disruption;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.IntOrPercent;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.pods.SelectorFormat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Computes the status of a PodDisruptionBudget. Does no I/O except through its {@link ScaleFinder}.
 */
final class PdbStatusCalculator {
    /** How long an entry stays in {@code disruptedPods} if the evicted Pod is never deleted. */
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    private final PodDisruptionBudget budget;
    private final List<Pod> pods;
    private final ScaleFinder scales;
    private final Instant now;
    private final List<PlannedEvent> events = new ArrayList<>();
    private final Map<String, String> disrupted = new HashMap<>();
    private @Nullable Instant recheck;

    private PdbStatusCalculator(
            PodDisruptionBudget budget, List<Pod> pods, ScaleFinder scales, Instant now) {
        this.budget = budget;
        this.pods = pods;
        this.scales = scales;
        this.now = now;
    }

    /**
     * An Event to record.
     *
     * @param pod the Pod that it is about; null for the budget
     */
    record PlannedEvent(@Nullable Pod pod, boolean normal, String reason, String message) {}

    /**
     * The computed status.
     *
     * @param requeueAfter the time until the next {@code disruptedPods} entry expires, or null
     */
    record Result(
            PodDisruptionBudgetStatus status,
            List<PlannedEvent> events,
            @Nullable Duration requeueAfter) {}

    /**
     * Computes the status.
     *
     * @param pods the Pods that the budget selects
     */
    static Result compute(
            PodDisruptionBudget budget, List<Pod> pods, ScaleFinder scales, Instant now) {
        return new PdbStatusCalculator(budget, pods, scales, now).compute();
    }

    /** The expected number of Pods, and how many of them must be healthy. */
    private record ExpectedPods(int expected, int healthy) {}

    private Result compute() {
        if (pods.isEmpty()) {
            events.add(new PlannedEvent(null, true, "NoPods", "No matching pods found"));
        }
        try {
            var expectedPods = expectedPods();
            updateDisruptedPods();
            return result(status(expectedPods));
        } catch (ScaleFinder.NoScaleException failure) {
            addWarning(
                    "CalculateExpectedPodCountFailed",
                    "Failed to calculate the number of expected pods: " + failure.getMessage());
            var status = before().withDisruptionsAllowed(0).build();
            return result(
                    withCondition(
                            status, false, "SyncFailed", String.valueOf(failure.getMessage())));
        }
    }

    private Result result(PodDisruptionBudgetStatus status) {
        return new Result(
                status,
                List.copyOf(events),
                recheck == null ? null : Duration.between(now, recheck));
    }

    private void addWarning(String reason, String message) {
        events.add(new PlannedEvent(null, false, reason, message));
    }

    private ExpectedPods expectedPods() {
        var spec = budget.getSpec();
        if (spec.getMaxUnavailable() != null) {
            int expected = expectedScale();
            int away = IntOrPercent.of(spec.getMaxUnavailable(), expected, true);
            return new ExpectedPods(expected, Math.max(0, expected - away));
        }
        var least = spec.getMinAvailable();
        if (least == null || least.getIntVal() != null) {
            return new ExpectedPods(pods.size(), least == null ? 0 : least.getIntVal());
        }
        int expected = expectedScale();
        return new ExpectedPods(expected, IntOrPercent.of(least, expected, true));
    }

    private int expectedScale() {
        var byController = new HashMap<String, Integer>();
        var seen = new HashSet<String>();
        boolean unmanaged = false;
        for (var pod : pods) {
            var controller = OwnerReferences.controllerOf(pod);
            if (controller == null) {
                unmanaged = true;
            } else if (seen.add(controller.getUid())) {
                var scale = scales.of(pod.getMetadata().getNamespace(), controller);
                if (scale != null) {
                    byController.put(scale.uid(), scale.replicas());
                }
            }
        }
        if (unmanaged) {
            addWarning(
                    "UnmanagedPods",
                    "Pods selected by this PodDisruptionBudget (selector: "
                            + SelectorFormat.toGoString(budget.getSpec().getSelector())
                            + ") were found to be unmanaged. As a"
                            + " result, the status of the PDB cannot be calculated correctly, which"
                            + " may result in undefined behavior. To account for these pods please"
                            + " set \".spec.minAvailable\" field of the PDB to an integer value.");
        }
        return byController.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Updates {@code disruptedPods}, keeping only the evicted Pods whose deletion is still pending.
     */
    private void updateDisruptedPods() {
        var status = budget.getStatus();
        Map<String, String> before =
                status == null || status.getDisruptedPods() == null
                        ? Map.of()
                        : status.getDisruptedPods();
        for (var pod : pods) {
            var since = before.get(pod.getMetadata().getName());
            var time = ApiTimestamps.parse(since);
            if (since == null || time == null || OwnerReferences.isTerminating(pod)) {
                continue;
            }
            var end = time.plus(DELETION_TIMEOUT);
            if (end.isBefore(now)) {
                events.add(new PlannedEvent(pod, false, "NotDeleted", notDeleted()));
            } else {
                disrupted.put(pod.getMetadata().getName(), since);
                recheck = recheck == null || end.isBefore(recheck) ? end : recheck;
            }
        }
    }

    private String notDeleted() {
        return "Pod was expected by PDB %s/%s to be deleted but it wasn't"
                .formatted(budget.getMetadata().getNamespace(), budget.getMetadata().getName());
    }

    private PodDisruptionBudgetStatus status(ExpectedPods expectedPods) {
        int healthy =
                (int)
                        pods.stream()
                                .filter(pod -> !OwnerReferences.isTerminating(pod))
                                .filter(pod -> !disrupted.containsKey(pod.getMetadata().getName()))
                                .filter(PodStatusQueries::isReady)
                                .count();
        int allowed = expectedPods.expected <= 0 ? 0 : Math.max(0, healthy - expectedPods.healthy);
        var status =
                before().withCurrentHealthy(healthy)
                        .withObservedGeneration(budget.getMetadata().getGeneration())
                        .withDesiredHealthy(expectedPods.healthy)
                        .withExpectedPods(expectedPods.expected)
                        .withDisruptionsAllowed(allowed)
                        .withDisruptedPods(disrupted)
                        .build();
        return withCondition(
                status, allowed > 0, allowed > 0 ? "SufficientPods" : "InsufficientPods", "");
    }

    private PodDisruptionBudgetStatusBuilder before() {
        var status = budget.getStatus();
        return status == null
                ? new PodDisruptionBudgetStatusBuilder()
                        .withCurrentHealthy(0)
                        .withDesiredHealthy(0)
                        .withExpectedPods(0)
                : new PodDisruptionBudgetStatusBuilder(status);
    }

    private PodDisruptionBudgetStatus withCondition(
            PodDisruptionBudgetStatus status, boolean allowed, String reason, String message) {
        var text = allowed ? "True" : "False";
        var conditions = new ArrayList<Condition>(status.getConditions());
        var same =
                conditions.stream()
                        .filter(each -> each.getType().equals("DisruptionAllowed"))
                        .findFirst()
                        .orElse(null);
        var since =
                same != null && text.equals(same.getStatus())
                        ? Objects.requireNonNullElse(
                                same.getLastTransitionTime(), ApiTimestamps.seconds(now))
                        : ApiTimestamps.seconds(now);
        conditions.remove(same);
        conditions.add(
                new ConditionBuilder()
                        .withType("DisruptionAllowed")
                        .withStatus(text)
                        .withReason(reason)
                        .withMessage(message)
                        .withObservedGeneration(status.getObservedGeneration())
                        .withLastTransitionTime(since)
                        .build());
        return new PodDisruptionBudgetStatusBuilder(status).withConditions(conditions).build();
    }
}
