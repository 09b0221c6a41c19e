package dev.kaptan.exploration.property;

import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.fault.FaultType;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.Injection;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.exploration.judge.Verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The checks with one fault. */
final class FaultChecks {
    private FaultChecks() {}

    /**
     * @param wanted whether the ID of a needed check may start with a prefix
     */
    static List<Check> survivesFaults(Scenarios scenarios, Predicate<String> wanted) {
        Predicate<String> step = name -> wanted.test(Property.SURVIVES_FAULTS.id() + ":" + name);
        var all = new ArrayList<>(List.of(scenarios.start, scenarios.main));
        var injections = new ArrayList<Injection>();
        if (!scenarios.subject.hasTest) {
            if (step.test("edit") || step.test("then-")) {
                scenarios.faultedEdits().forEach(each -> all.add(scenarios.edited(each)));
            }
            if (step.test("delete")) {
                all.add(scenarios.delete());
            }
            if (step.test("restart-after-")) {
                injections.addAll(olderStates(scenarios));
            }
        }
        all.stream()
                .filter(each -> step.test(each.name()))
                .forEach(scenario ->
                        scenarios.judge.faults(scenario).stream()
                                .filter(fault -> !fault.equals(Fault.OLDER_STATE))
                                .forEach(fault ->
                                        injections.add(new Injection(scenario, fault, scenario))));
        var checks =
                injections.stream()
                        .sorted(Comparator.comparing(each -> each.fault().type()))
                        .map(each ->
                                check(
                                        Property.SURVIVES_FAULTS,
                                        each,
                                        "",
                                        now -> now.judge.like(each.scenario())));
        var main = scenarios.main;
        return step.test(main.name())
                        && hasWrite(scenarios.firstRun.trace().points())
                        && !hasWrite(scenarios.judge.faults(main))
                ? Stream.concat(
                                Stream.of(
                                        new Check(
                                                Property.SURVIVES_FAULTS,
                                                main.name(),
                                                "",
                                                now -> PropertyRules.NO_COMMON_WRITE)),
                                checks)
                        .toList()
                : checks.toList();
    }

    static boolean hasWrite(List<Fault> points) {
        return points.stream().anyMatch(each -> !each.equals(Fault.OLDER_STATE));
    }

    /** The older state is one that the user has taken back or replaced: a deletion, or an edit. */
    private static List<Injection> olderStates(Scenarios scenarios) {
        if (Stream.of(scenarios.judge.reference(scenarios.start), scenarios.firstRun)
                .noneMatch(run -> run.trace().points().contains(Fault.OLDER_STATE))) {
            return List.of();
        }
        var takenBack = new ArrayList<Scenario>();
        EditChecks.recreate(scenarios); // its first run waits for the state of the first creation
        takenBack.add(scenarios.recreate());
        scenarios
                .levelTriggeredEdit()
                .filter(edit -> EditChecks.revert(scenarios, edit) instanceof Outcome.Passed)
                .ifPresent(edit -> takenBack.add(scenarios.reverted(edit)));
        scenarios.subject.chosenEdits.stream()
                .skip(1)
                .map(scenarios::edited)
                .forEach(takenBack::add);
        return takenBack.stream()
                .filter(each -> scenarios.judge.reference(each).failure() == null)
                .map(each -> each.then("restart-after-" + each.name(), new Step.Restart()))
                .map(each -> new Injection(each, Fault.OLDER_STATE, each))
                .toList();
    }

    static List<Check> seesEveryEdit(Scenarios scenarios) {
        var edit = scenarios.levelTriggeredEdit();
        var checks = new ArrayList<Check>();
        if (edit.isEmpty()) {
            checks.add(
                    new Check(
                            Property.SEES_EVERY_EDIT,
                            "edit",
                            "",
                            now ->
                                    new Outcome.Skipped(
                                            "no edit had an effect and was level-triggered; choose"
                                                    + " one (--then), or try more (--edits)")));
        }
        for (var write :
                scenarios.judge.faults(scenarios.main).stream()
                        .filter(each -> each.type() == FaultType.RESTART_BEFORE)
                        .toList()) {
            edit.ifPresent(each ->
                    checks.add(
                            check(
                                    Property.SEES_EVERY_EDIT,
                                    new Injection(
                                            scenarios.main,
                                            write.as(FaultType.EDIT_DURING),
                                            scenarios.edited(each)),
                                    " (" + each.description() + ")",
                                    now ->
                                            History.like(now.judge, now.created(each))
                                                    .or(
                                                            History.like(
                                                                    now.judge,
                                                                    now.edited(each))))));
            if (scenarios.judge.reference(scenarios.delete()).failure() == null) {
                checks.add(
                        check(
                                Property.SEES_EVERY_EDIT,
                                new Injection(
                                        scenarios.main,
                                        write.as(FaultType.DELETE_DURING),
                                        scenarios.delete()),
                                "",
                                FaultChecks::noFurtherLeftovers));
            }
        }
        return checks;
    }

    private static Goal noFurtherLeftovers(Scenarios scenarios) {
        var usual = scenarios.judge.reference(scenarios.delete()).state();
        Goal clean = scenarios::leftovers;
        return clean.only(each -> !usual.contains(each.object()));
    }

    private static Check check(
            Property property, Injection injection, String remark, Function<Scenarios, Goal> goal) {
        var step = injection.scenario().name();
        var title =
                "Step \"%s\" ends wrongly with %s%s"
                        .formatted(step, injection.fault().description(), remark);
        return new Check(
                property,
                step + ":" + injection.fault().id(),
                scenarios ->
                        switch (scenarios.judge.verdict(injection, goal.apply(scenarios))) {
                            case Verdict.Survived survived -> Outcome.PASSED;
                            case Verdict.NotInjected absent ->
                                    new Outcome.Skipped("the request did not occur in this run");
                            case Verdict.FailsWithoutFault unstable ->
                                    new Outcome.Skipped("the problem also occurs without a fault");
                            case Verdict.NotReproduced(var problem) ->
                                    new Outcome.Noted(
                                            "%s, but two further runs have not confirmed it: %s"
                                                    .formatted(
                                                            title,
                                                            problem.describe()
                                                                    .lines()
                                                                    .findFirst()
                                                                    .orElse("")));
                            case Verdict.Race(var problem) ->
                                    scenarios.outcome(
                                            "Step \"%s\" went wrong in one run before any fault was injected, as by a race"
                                                    .formatted(step),
                                            problem);
                            case Verdict.Failed(var problem) -> scenarios.outcome(title, problem);
                        });
    }
}
