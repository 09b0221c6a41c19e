package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.RunResult;
import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.exploration.run.SupervisedRun;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.observation.timeline.TimelineRenderer;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An operator that has done its work stops writing, and does not start again after a restart. */
final class IdleChecks {

    /** Fewer writes within the timeout are a resync or a heartbeat, rather than a loop. */
    private static final int MIN_REPETITIONS = 4;

    private static final Pattern TIMESTAMP = Pattern.compile("\"\\d{4}-\\d\\d-\\d\\dT[^\"]*\"");

    private final Scenarios scenarios;
    private final RunSettings settings;
    private final Consumer<String> notes;

    IdleChecks(Scenarios scenarios, RunSettings settings, Consumer<String> notes) {
        this.scenarios = scenarios;
        this.settings = settings;
        this.notes = notes;
    }

    List<Check> checks() {
        return List.of(
                Check.of(Property.IDLE, "repeats", this::repeats),
                Check.of(Property.IDLE, "restart", this::restart));
    }

    /** Returns the operator's writes after the last one that was new, by their summary. */
    private static Map<String, List<TimelineEntry>> afterwards(RunResult run) {
        var entries = run.lastStep();
        var progress = new NewWrites().among(entries);
        int done = progress.isEmpty() ? 0 : entries.indexOf(progress.getLast());
        return entries.stream()
                .skip(done + 1L)
                .filter(each -> each.client().equals(Caller.OPERATOR))
                .collect(
                        Collectors.groupingBy(
                                TimelineEntry::summary, LinkedHashMap::new, Collectors.toList()));
    }

    private Outcome repeats() {
        var run = scenarios.firstRun();
        if (run.failure() != null) {
            return scenarios.outcome("The operator never stops writing", run.problem(Goal.NONE));
        }
        var loops = afterwards(run).values().stream().filter(this::isLoop).toList();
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
        return new Outcome.Failed(
                "The operator keeps writing although nothing changes",
                details,
                "repeats " + loops.getFirst().getFirst().action(),
                run);
    }

    /** Retries that end soon after the work are no loop. */
    private boolean isLoop(List<TimelineEntry> repetitions) {
        return repetitions.size() >= MIN_REPETITIONS
                && span(repetitions).compareTo(settings.timeout().dividedBy(3)) >= 0;
    }

    private static Duration span(List<TimelineEntry> entries) {
        return Duration.between(entries.getFirst().time(), entries.getLast().time());
    }

    private Outcome restart() {
        var run =
                scenarios.explorer.reference(
                        scenarios.main.then("restart", SupervisedRun::restartOperator, Goal.NONE));
        if (run.failure() != null) {
            return scenarios.outcome("The operator fails after a restart", run.problem(Goal.NONE));
        }
        var periodic = afterwards(scenarios.firstRun()).keySet();
        var own =
                run.lastStep().stream()
                        .filter(each ->
                                each.client().equals(Caller.OPERATOR)
                                        && !periodic.contains(each.summary()))
                        .toList();
        own.stream()
                .filter(TimelineEntry.Unchanged.class::isInstance)
                .map(each -> ((TimelineEntry.Unchanged) each).request())
                .distinct()
                .forEach(notes);
        var writes =
                own.stream()
                        .filter(each ->
                                each instanceof TimelineEntry.Write write && changesState(write))
                        .toList();
        if (writes.isEmpty()) {
            return Outcome.PASSED;
        }
        var first = ((TimelineEntry.Write) writes.getFirst()).object();
        return new Outcome.Failed(
                "A restart of the operator changes objects that were up to date",
                TimelineRenderer.text(writes, MIN_REPETITIONS).stripIndent(),
                "restart changes " + Json.text(first, "kind"),
                run);
    }

    /** A time of the last sync may change. The time of a transition must not, without one. */
    private boolean changesState(TimelineEntry.Write write) {
        var ignored =
                settings.ignoredFields().getOrDefault(Json.text(write.object(), "kind"), List.of());
        return write.after() == null
                || write.changes().entrySet().stream()
                        .filter(each ->
                                ignored.stream().noneMatch(each.getKey()::startsWith)
                                        && !FinalStateReader.isVolatile(each.getKey()))
                        .anyMatch(each ->
                                each.getKey().endsWith(".lastTransitionTime")
                                        || !TIMESTAMP
                                                .matcher(String.valueOf(each.getValue().after()))
                                                .matches());
    }
}
