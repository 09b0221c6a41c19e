package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Explains why a Pod is unschedulable.
 *
 * @param podReason the reason that rules out all Nodes, or null if the reasons are per Node
 * @param nodes the total number of Nodes
 * @param reasons the number of Nodes rejected for each reason
 * @param preemptionCandidates the indexes of the Nodes where preemption might help
 * @param requeueOn the events that may make the Pod schedulable
 */
public record Diagnosis(
        @Nullable String podReason,
        int nodes,
        Map<String, Integer> reasons,
        List<Integer> preemptionCandidates,
        Set<ClusterEvent> requeueOn) {

    public Diagnosis {
        reasons = Map.copyOf(reasons);
        preemptionCandidates = List.copyOf(preemptionCandidates);
        requeueOn = Set.copyOf(requeueOn);
    }

    /**
     * Returns upstream's FailedScheduling message: the reasons with their counts, sorted as text.
     */
    public String message() {
        if (nodes == 0) {
            return "no nodes available to schedule pods";
        }
        return podReason == null
                ? formatReasons(nodes, reasons)
                : "0/%d nodes are available: %s.".formatted(nodes, podReason);
    }

    static Diagnosis forAllNodes(int nodes, String reason, Set<ClusterEvent> requeueOn) {
        return new Diagnosis(reason, nodes, Map.of(), List.of(), requeueOn);
    }

    static String formatReasons(int nodes, Map<String, Integer> reasons) {
        return reasons.entrySet().stream()
                .map(reason -> reason.getValue() + " " + reason.getKey())
                .sorted()
                .collect(Collectors.joining(", ", "0/" + nodes + " nodes are available: ", "."));
    }

    /** Collects the rejection of each Node. */
    static final class Collector {

        private final Map<String, Integer> reasons = new TreeMap<>();
        private final Set<ClusterEvent> requeueOn = EnumSet.of(ClusterEvent.NODE_ADDED);

        private final List<Integer> preemptionCandidates = new ArrayList<>();

        void add(int index, FilterPlugin filter, FilterResult.Rejected rejection) {
            if (rejection.preemptionMayHelp()) {
                preemptionCandidates.add(index);
            }
            rejection.reasons().forEach(reason -> reasons.merge(reason, 1, Integer::sum));
            requeueOn.addAll(filter.requeueOn());
        }

        /** Adds a rejection by an extender. Its cause is unknown, so any event requeues the Pod. */
        void addExtenderRejection(String reason) {
            reasons.merge(reason, 1, Integer::sum);
            requeueOn.addAll(EnumSet.allOf(ClusterEvent.class));
        }

        Diagnosis of(int nodes) {
            return new Diagnosis(null, nodes, reasons, preemptionCandidates, requeueOn);
        }
    }
}
