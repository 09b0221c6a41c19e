package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.observation.timeline.TimelineRenderer;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator that has done its work stops writing, and does not start again after a restart. */
final class IdleChecks {
    /** Fewer writes within the timeout are a resync or a heartbeat, rather than a loop. */
    private static final int MIN_REPETITIONS = 4;

    /** The runs of the creation that must agree before a restart is blamed for a change. */
    private static final int CONTROL_RUNS = 4;

    private static final Pattern TIMESTAMP = Pattern.compile("\"\\d{4}-\\d\\d-\\d\\dT[^\"]*\"");

    /** An update of a whole Deployment removes it, and its controller puts it back. */
    private static final String DEPLOYMENT_REVISION =
            "metadata.annotations.deployment.kubernetes.io/revision";

    private IdleChecks() {}

    static List<Check> checks() {
        return List.of(
                new Check(Property.IDLE, "repeats", IdleChecks::repeats),
                new Check(Property.IDLE, "restart", IdleChecks::restart));
    }

    /** Returns the operator's writes after the last one that was new, by their summary. */
    private static Map<String, List<TimelineEntry>> afterwards(RunResult run) {
        var entries = run.trace().lastStep();
        var progress = NewWrites.among(entries);
        int done = progress.isEmpty() ? 0 : entries.indexOf(progress.getLast());
        return entries.stream()
                .skip(done + 1L)
                .filter(each -> each.client().equals(Caller.OPERATOR))
                .collect(
                        Collectors.groupingBy(
                                TimelineEntry::summary, LinkedHashMap::new, Collectors.toList()));
    }

    private static Outcome repeats(Scenarios scenarios) {
        var run = scenarios.firstRun;
        if (run.failure() != null) {
            return scenarios.outcome("The operator never stops writing", run.problem(Goal.NONE));
        }
        // Retries that end soon after the work are no loop.
        var shortest = scenarios.judge.settings().timeout().dividedBy(3);
        var loops =
                afterwards(run).values().stream()
                        .map(each -> within(scenarios.judge.settings().timeout(), each))
                        .filter(each ->
                                each.size() >= MIN_REPETITIONS
                                        && span(each).compareTo(shortest) >= 0)
                        .toList();
        if (loops.isEmpty()) {
            return Outcome.PASSED;
        }
        var details =
                loops.stream()
                        .map(each ->
                                "%d times in %d s: %s"
                                        .formatted(
                                                each.size(),
                                                span(each).toSeconds(),
                                                each.getFirst().summary()))
                        .collect(Collectors.joining("\n"));
        var symptom = "repeats " + loops.getFirst().getFirst().action();
        return new Outcome.Failed(
                "The operator keeps writing although nothing changes",
                details,
                symptom,
                Set.of(symptom),
                run);
    }

    /** An observation may last for longer than the timeout. */
    private static List<TimelineEntry> within(Duration window, List<TimelineEntry> entries) {
        var end = entries.getFirst().time().plus(window);
        return entries.stream().takeWhile(each -> !each.time().isAfter(end)).toList();
    }

    private static Duration span(List<TimelineEntry> entries) {
        return Duration.between(entries.getFirst().time(), entries.getLast().time());
    }

    private static Scenario restarted(Scenarios scenarios) {
        return scenarios.main.then("restart", new Step.Restart());
    }

    /** Returns what the operator does after a restart, other than what it does periodically. */
    private static Stream<TimelineEntry> afterRestart(Scenarios scenarios, RunResult run) {
        var periodic = afterwards(scenarios.firstRun).keySet();
        return run.trace().lastStep().stream()
                .filter(each ->
                        each.client().equals(Caller.OPERATOR)
                                && !periodic.contains(each.summary()));
    }

    /** Returns the requests after a restart that change nothing, if that run has taken place. */
    static List<String> needlessWrites(Scenarios scenarios) {
        return scenarios.judge.known(restarted(scenarios)).stream()
                .flatMap(run -> afterRestart(scenarios, run))
                .filter(TimelineEntry.Unchanged.class::isInstance)
                .map(each -> ((TimelineEntry.Unchanged) each).request())
                .distinct()
                .toList();
    }

    private static Outcome restart(Scenarios scenarios) {
        var judge = scenarios.judge;
        var problem = judge.check(restarted(scenarios), Goal.NONE);
        if (problem != null) {
            return scenarios.outcome("The operator fails after a restart", problem);
        }
        var run = judge.reference(restarted(scenarios));
        var writes =
                afterRestart(scenarios, run)
                        .filter(each ->
                                each instanceof TimelineEntry.Write write
                                        && changesState(write, judge.settings()))
                        .toList();
        if (writes.isEmpty()) {
            return Outcome.PASSED;
        }
        judge.repeat(scenarios.main, CONTROL_RUNS);
        var first = ((TimelineEntry.Write) writes.getFirst()).object();
        if (judge.evidence().instabilities().stream()
                .flatMap(each -> each.problem().differences().stream())
                .anyMatch(each -> each.object().equals(ObjectFields.describe(first)))) {
            return new Outcome.Skipped(
                    ObjectFields.describe(first)
                            + " does not always end the same without a restart");
        }
        var symptom = "restart changes " + Json.text(first, "kind");
        return new Outcome.Failed(
                "A restart of the operator changes objects that were up to date",
                TimelineRenderer.text(writes, MIN_REPETITIONS).stripIndent(),
                symptom,
                Set.of(symptom),
                run);
    }

    /** A time of the last sync may change. The time of a transition must not, without one. */
    private static boolean changesState(TimelineEntry.Write write, RunSettings settings) {
        var ignored =
                settings.ignoredFields().getOrDefault(Json.text(write.object(), "kind"), List.of());
        return write.isDeletion()
                || write.changes().entrySet().stream()
                        .filter(each ->
                                ignored.stream().noneMatch(each.getKey()::startsWith)
                                        && !FinalStateReader.isVolatile(each.getKey())
                                        && !each.getKey().equals(DEPLOYMENT_REVISION))
                        .anyMatch(each ->
                                each.getKey().endsWith(".lastTransitionTime")
                                        || !TIMESTAMP
                                                .matcher(String.valueOf(each.getValue().after()))
                                                .matches());
    }
}
