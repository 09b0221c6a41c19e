package dev.kaptan.exploration.property;

import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.exploration.run.Scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the properties one after the other. Not thread-safe. */
public final class PropertyChecker {

    /** The heading of the notes about what was left out. */
    public static final String NOT_CHECKED = "Not checked";

    /** The most runs with which a replay tries to make a step end differently. */
    private static final int MAX_REPETITIONS = 20;

    private final Scenarios scenarios;
    private final RunSettings settings;
    private final CheckSelection selection;
    private final PermissionRecorder permissions;
    private final boolean generated;
    private final List<CheckResult> results = new ArrayList<>();
    private final Map<String, List<String>> notes = new LinkedHashMap<>();

    /** The check or property in which each of the explorer's instabilities first occurred. */
    private final List<String> unstableIn = new ArrayList<>();

    /** Is told how far the exploration has come. */
    @FunctionalInterface
    public interface Progress {

        /**
         * @param done the checks of the property that have ended so far
         */
        void report(Property property, List<CheckResult> done, int total);
    }

    /**
     * @param generated false if the user's test replaces the generated scenarios
     */
    public PropertyChecker(
            Scenarios scenarios,
            RunSettings settings,
            CheckSelection selection,
            PermissionRecorder permissions,
            boolean generated) {
        this.scenarios = scenarios;
        this.settings = settings;
        this.selection = selection;
        this.permissions = permissions;
        this.generated = generated;
    }

    /** Runs the selected checks. If the operator never settles, that is the only result. */
    public List<CheckResult> run(Progress progress) {
        if (scenarios.firstRun().failure() != null) {
            results.add(run(Property.IDLE, checks(Property.IDLE).getFirst()));
            note(NOT_CHECKED, "the other properties, which need an operator that settles");
        } else {
            for (var property : Property.values()) {
                if (selection.properties().contains(property) && property.hasChecks()) {
                    check(property, progress);
                }
            }
        }
        judgeAllRuns();
        scenarios
                .explorer
                .variation()
                .describe()
                .forEach(each -> note("Not compared, because it differs in every run", each));
        return results.stream().map(PropertyChecker::reviewed).toList();
    }

    /** Returns what the user should know besides the findings, by heading. */
    public Map<String, List<String>> notes() {
        return notes;
    }

    /** Adds a line to the notes. */
    public void note(String heading, String line) {
        notes.computeIfAbsent(heading, any -> new ArrayList<>()).add(line);
    }

    private List<Check> checks(Property property) {
        var lifecycle = new LifecycleChecks(scenarios);
        var faults = new FaultChecks(scenarios, generated);
        if (!generated && property.needsSamples()) {
            return List.of();
        }
        return switch (property) {
            case IDLE ->
                    new IdleChecks(
                                    scenarios,
                                    settings,
                                    write ->
                                            note(
                                                    "Writes after a restart that change nothing",
                                                    write))
                            .checks();
            case CLEANS_UP -> lifecycle.cleansUp();
            case LEVEL_TRIGGERED -> lifecycle.levelTriggered();
            case HEALS -> new HealingChecks(scenarios).checks();
            case SEES_EVERY_EDIT -> {
                if (scenarios.typicalEdit().isEmpty()) {
                    note(
                            NOT_CHECKED,
                            "edits during a write: no edit had an effect and was level-triggered;"
                                    + " --edits tries more");
                }
                yield faults.seesEveryEdit();
            }
            case SURVIVES_FAULTS -> faults.survivesFaults();
            case DETERMINISTIC, PERMISSIONS -> List.of();
        };
    }

    private void check(Property property, Progress progress) {
        permissions.beginCheck(property.id());
        var all = checks(property);
        attributeInstabilities(property.id());
        var selected = selection.select(all);
        if (selection.replay() == null && selected.size() < all.size()) {
            note(
                    NOT_CHECKED,
                    "%d checks of %s, which exceed the budget"
                            .formatted(all.size() - selected.size(), property.id()));
        }
        var done = new ArrayList<CheckResult>();
        for (var check : selected) {
            done.add(run(property, check));
            progress.report(property, done, selected.size());
        }
        results.addAll(done);
    }

    private CheckResult run(Property property, Check check) {
        permissions.beginCheck(check.id());
        long start = System.nanoTime();
        var outcome = check.body().get();
        attributeInstabilities(check.id());
        return new CheckResult(
                property,
                check.id(),
                check.id(),
                outcome,
                Duration.ofNanos(System.nanoTime() - start));
    }

    private void attributeInstabilities(String id) {
        while (unstableIn.size() < scenarios.explorer.instabilities().size()) {
            unstableIn.add(id);
        }
    }

    /** A step that all properties share is replayed on its own, and any other with its check. */
    private void judgeDeterminism() {
        if (scenarios.firstRun().failure() == null) {
            scenarios.explorer.faults(scenarios.main); // compares at least two runs
            repeatReplayedStep();
        }
        attributeInstabilities(Property.DETERMINISTIC.id());
        var unstable = scenarios.explorer.instabilities();
        for (int i = 0; i < unstable.size(); i++) {
            var scenario = unstable.get(i).run().scenario();
            add(
                    Property.DETERMINISTIC,
                    scenario.name(),
                    scenarios.shared().contains(scenario) ? idOf(scenario) : unstableIn.get(i),
                    scenarios.outcome(
                            "Step \"%s\" does not always end the same, although no fault is injected"
                                    .formatted(scenario.name()),
                            unstable.get(i)));
        }
        if (unstable.isEmpty()) {
            add(Property.DETERMINISTIC, "all-runs", "", Outcome.PASSED);
        }
    }

    private static String idOf(Scenario scenario) {
        return Property.DETERMINISTIC.id() + ":" + scenario.name();
    }

    /** Repeats the step that the replay names until it ends differently. */
    private void repeatReplayedStep() {
        var replay = selection.replay();
        if (replay == null || !replay.startsWith(Property.DETERMINISTIC.id() + ":")) {
            return;
        }
        var explorer = scenarios.explorer;
        var scenario = selection.replayed(scenarios.shared(), PropertyChecker::idOf);
        for (int i = 0;
                i < MAX_REPETITIONS
                        && explorer.reference(scenario).failure() == null
                        && !isUnstable(scenario);
                i++) {
            explorer.repeat(scenario);
        }
    }

    private boolean isUnstable(Scenario scenario) {
        return scenarios.explorer.instabilities().stream()
                .anyMatch(each -> each.run().scenario().equals(scenario));
    }

    private void judgeAllRuns() {
        if (selection.properties().contains(Property.DETERMINISTIC)) {
            judgeDeterminism();
        }
        var rules = scenarios.manifests.roles().rules();
        if (selection.properties().contains(Property.PERMISSIONS)
                && !scenarios.manifests.roles().objects().isEmpty()) {
            for (var denial : permissions.denials()) {
                var failed =
                        new Outcome.Failed(
                                "The operator's roles do not allow " + denial.permission(),
                                denial.message(),
                                denial.permission(),
                                scenarios.firstRun());
                add(
                        Property.PERMISSIONS,
                        denial.permission().replace(' ', ':'),
                        denial.check(),
                        failed.withCause("permission for " + denial.permission().split(" ", 2)[1]));
            }
            if (permissions.denials().isEmpty()) {
                add(Property.PERMISSIONS, "all-runs", "", Outcome.PASSED);
            }
            if (selection.properties().size() == Property.values().length) {
                permissions
                        .unused(rules)
                        .forEach(each -> note("Permissions that no run has used", each));
            }
        }
    }

    private void add(Property property, String name, String replay, Outcome outcome) {
        results.add(
                new CheckResult(
                        property, property.id() + ":" + name, replay, outcome, Duration.ZERO));
    }

    /** Withdraws the blame from a fault whose problem has since occurred without one. */
    private static CheckResult reviewed(CheckResult result) {
        return result.outcome() instanceof Outcome.Failed failed && !failed.stands().getAsBoolean()
                ? new CheckResult(
                        result.property(),
                        result.id(),
                        result.replay(),
                        new Outcome.Skipped("the problem also occurs without a fault"),
                        result.time())
                : result;
    }
}
