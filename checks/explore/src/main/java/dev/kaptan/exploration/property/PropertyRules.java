package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Judge;
import dev.kaptan.helpers.time.GoDuration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The queries that an exploration makes of the judge. All methods are pure. */
public record PropertyRules(Subject subject) {
    /** The heading of the notes about what was left out. */
    public static final String NOT_CHECKED = "Not checked";

    /** What becomes of a pass if the operator is stuck. */
    public static final Outcome STUCK =
            new Outcome.Skipped("the operator did not get through its work");

    /** Stands for the checks with a fault, if there is no write at which one can be planned. */
    public static final Outcome.Skipped NO_COMMON_WRITE =
            new Outcome.Skipped(
                    "faults, because two runs have no write in common; give what a test creates"
                            + " fixed names");

    public FirstRun firstRun(Judge judge) {
        var scenarios = new Scenarios(judge, subject);
        var runs =
                subject.hasTest
                        ? List.of(judge.reference(scenarios.start), scenarios.firstRun)
                        : List.of(scenarios.firstRun);
        boolean wrote = runs.stream().anyMatch(each -> FaultChecks.hasWrite(each.trace().points()));
        return new FirstRun(
                scenarios.firstRun,
                wrote,
                SampleStatus.describe(subject, scenarios.firstRun.state()),
                problems(scenarios),
                subject.hasTest || !subject.chosenEdits.isEmpty()
                        ? Map.of()
                        : SampleStatus.unusable(subject, scenarios.firstRun));
    }

    /** A test that passes vouches for the operator. */
    private List<String> problems(Scenarios scenarios) {
        return subject.hasTest ? List.of() : SampleStatus.problems(subject, scenarios.firstRun);
    }

    /**
     * Returns the signs in all runs so far that the operator is stuck. One that syncs periodically
     * may not try to reach its Pods before the first run ends.
     */
    public List<String> problems(Judge judge) {
        var first = problems(new Scenarios(judge, subject));
        return subject.hasTest || !first.isEmpty()
                ? first
                : SampleStatus.unreachable(subject, judge.evidence().referenceRuns()).stream()
                        .toList();
    }

    /**
     * Returns the checks of a property, before the budget. If the operator never settles, there is
     * only one in all.
     */
    public List<Check> checks(Property property, Judge judge) {
        var scenarios = new Scenarios(judge, subject);
        if (scenarios.firstRun.failure() != null) {
            return property == Property.IDLE ? IdleChecks.checks().subList(0, 1) : List.of();
        }
        if (!subject.selection.properties().contains(property)
                || (subject.hasTest && property.needsSamples())) {
            return List.of();
        }
        judge.repeat(scenarios.main, 2); // shows what varies before it is taken for a difference
        return switch (property) {
            case IDLE -> IdleChecks.checks();
            case CLEANS_UP -> DeletionChecks.checks();
            case LEVEL_TRIGGERED -> EditChecks.levelTriggered(scenarios);
            case USES_FIELDS -> EditChecks.usesFields(scenarios);
            case HEALS -> HealingChecks.checks(scenarios);
            case RECOVERS -> EditChecks.recovers(scenarios);
            case SEES_EVERY_EDIT -> FaultChecks.seesEveryEdit(scenarios);
            case SURVIVES_FAULTS -> {
                var checks = FaultChecks.survivesFaults(scenarios, subject.selection::mayInclude);
                yield checks.isEmpty()
                        ? FaultChecks.survivesFaults(scenarios, any -> true)
                        : checks;
            }
            case DETERMINISTIC -> OverallChecks.deterministic(scenarios);
            case PERMISSIONS -> OverallChecks.permissions(scenarios);
        };
    }

    /**
     * An operator that is stuck does the same with any fault, and has reasons to retry and to wait.
     */
    public Outcome outcome(Check check, Judge judge) {
        var scenarios = new Scenarios(judge, subject);
        var outcome = check.rule.apply(scenarios);
        if (problems(scenarios).isEmpty()) {
            return outcome;
        }
        return switch (outcome) {
            case Outcome.Passed passed -> STUCK;
            case Outcome.Failed failed
                    when check.property().presumesReadiness() || isOfStatus(failed) ->
                    new Outcome.Noted(
                            failed.title() + ", but the operator did not get through its work");
            case Outcome.Failed failed -> failed;
            case Outcome.Skipped skipped -> skipped;
            case Outcome.Noted noted -> noted;
        };
    }

    /** The status of an operator that retries depends on how many attempts it has made. */
    private boolean isOfStatus(Outcome.Failed failed) {
        int end = failed.symptom().indexOf(": status.");
        return end > 0 && subject.isSample(failed.symptom().substring(0, end));
    }

    /**
     * Returns what the user should know besides the outcomes, by heading.
     *
     * @param complete whether all checks of all properties have run
     */
    public Map<String, List<String>> notes(Judge judge, boolean complete) {
        var scenarios = new Scenarios(judge, subject);
        var notes = new LinkedHashMap<String, List<String>>();
        if (scenarios.firstRun.failure() != null) {
            notes.put(
                    NOT_CHECKED,
                    List.of("the other properties, which need an operator that settles"));
        } else if (scenarios.keepsJobsRunning) {
            notes.put(
                    NOT_CHECKED,
                    List.of(
                            "what happens when Jobs complete: that finishes the samples, so their"
                                    + " Pods kept running"));
        }
        var requeue = judge.evidence().requeue();
        if (requeue.isPositive()) {
            notes.put(
                    "Late syncs",
                    List.of(
                            "The operator reaches some states only with a periodic sync, after up"
                                    + " to "
                                    + GoDuration.format(requeue)));
        }
        notes.put(
                "Writes after a restart that change nothing", IdleChecks.needlessWrites(scenarios));
        notes.put(
                "Not compared, because it differs in every run",
                judge.evidence().variation().describe());
        if (complete && scenarios.firstRun.failure() == null && problems(scenarios).isEmpty()) {
            notes.put(
                    "Permissions that no run has used", OverallChecks.unusedPermissions(scenarios));
        }
        notes.values().removeIf(List::isEmpty);
        return notes;
    }
}
