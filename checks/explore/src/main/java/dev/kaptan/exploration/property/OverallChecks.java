package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Scenario;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The properties that are judged by the runs of all others. */
final class OverallChecks {
    /** The most runs with which a replay tries to make a step end differently. */
    private static final int MAX_REPETITIONS = 20;

    private static final String ALL_RUNS = "all-runs";

    private OverallChecks() {}

    /** A step that all properties share is replayed on its own, and any other with its check. */
    static List<Check> deterministic(Scenarios scenarios) {
        var judge = scenarios.judge;
        judge.repeat(scenarios.main, 2);
        repeatReplayedStep(scenarios);
        judge.explainAll();
        var checks = new ArrayList<Check>();
        var counts = new HashMap<String, Integer>();
        for (var each : judge.evidence().instabilities()) {
            var scenario = each.problem().run().scenario();
            int count = counts.merge(scenario.name(), 1, Integer::sum);
            boolean shared =
                    List.of(scenarios.start.name(), scenarios.main.name(), "delete")
                            .contains(scenario.name());
            checks.add(
                    new Check(
                            Property.DETERMINISTIC,
                            scenario.name() + (count == 1 ? "" : ":" + count),
                            shared ? idOf(scenario) : each.check(),
                            now ->
                                    now.outcome(
                                            "Step \"%s\" does not always end the same, although no fault is injected"
                                                    .formatted(scenario.name()),
                                            each.problem(),
                                            "unstable " + scenario.name())));
        }
        return checks.isEmpty()
                ? List.of(new Check(Property.DETERMINISTIC, ALL_RUNS, "", now -> Outcome.PASSED))
                : checks;
    }

    private static String idOf(Scenario scenario) {
        return Property.DETERMINISTIC.id() + ":" + scenario.name();
    }

    /** Repeats the step that the replay names until it ends differently. */
    private static void repeatReplayedStep(Scenarios scenarios) {
        var selection = scenarios.subject.selection;
        if (selection.replaysOneCheck() && selection.mayInclude(Property.DETERMINISTIC.id())) {
            var steps =
                    scenarios.subject.hasTest
                            ? List.of(scenarios.start, scenarios.main)
                            : List.of(scenarios.start, scenarios.main, scenarios.delete());
            var scenario = selection.replayed(steps, OverallChecks::idOf);
            if (scenarios.judge.evidence().instabilities().stream()
                    .noneMatch(each -> each.problem().run().scenario().equals(scenario))) {
                scenarios.judge.repeat(scenario, MAX_REPETITIONS);
            }
        }
    }

    static List<Check> permissions(Scenarios scenarios) {
        if (scenarios.subject.manifests.roles().objects().isEmpty()) {
            return List.of();
        }
        var checks =
                scenarios.judge.evidence().denials().stream()
                        .map(denial ->
                                new Check(
                                        Property.PERMISSIONS,
                                        denial.permission().replace(' ', ':'),
                                        denial.check(),
                                        now ->
                                                new Outcome.Failed(
                                                        "The operator's roles do not allow "
                                                                + denial.permission(),
                                                        denial.message(),
                                                        denial.permission(),
                                                        Set.of(
                                                                "permission for "
                                                                        + denial.permission()
                                                                                .split(" ", 2)[1]),
                                                        now.firstRun)))
                        .toList();
        return checks.isEmpty()
                ? List.of(new Check(Property.PERMISSIONS, ALL_RUNS, "", now -> Outcome.PASSED))
                : checks;
    }

    /** Returns the verbs that no request has needed, one line for each resource. */
    static List<String> unusedPermissions(Scenarios scenarios) {
        var requests = scenarios.judge.evidence().requests();
        return scenarios.subject.manifests.roles().rules().stream()
                .flatMap(rule -> rule.unusedBy(requests).stream())
                .distinct()
                .map(each -> each.split(" ", 2))
                .collect(
                        Collectors.groupingBy(
                                each -> each[1],
                                TreeMap::new,
                                Collectors.mapping(each -> each[0], Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }
}
