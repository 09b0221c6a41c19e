package dev.kaptan.exploration.property;

import dev.kaptan.exploration.fault.WriteFault;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.Injection;
import dev.kaptan.exploration.run.Problem;
import dev.kaptan.exploration.run.Verdict;

import java.util.ArrayList;
import java.util.List;

/**
 * The checks with a fault at one write of the operator.
 *
 * @param generated false if the user's test replaces the generated scenarios
 */
record FaultChecks(Scenarios scenarios, boolean generated) {

    List<Check> survivesFaults() {
        var explorer = scenarios.explorer;
        var all = new ArrayList<>(List.of(scenarios.start, scenarios.main));
        if (generated) {
            scenarios.typicalEdit().ifPresent(each -> all.add(each.edited()));
            all.add(scenarios.delete);
        }
        return all.stream()
                .flatMap(scenario ->
                        explorer.faults(scenario).stream()
                                .map(fault ->
                                        check(
                                                Property.SURVIVES_FAULTS,
                                                explorer.injection(scenario, fault),
                                                "")))
                .toList();
    }

    List<Check> seesEveryEdit() {
        var explorer = scenarios.explorer;
        var edit = scenarios.typicalEdit();
        var checks = new ArrayList<Check>();
        for (var write :
                explorer.faults(scenarios.main).stream()
                        .filter(each -> each.type() == WriteFault.RESTART_BEFORE)
                        .toList()) {
            edit.ifPresent(each ->
                    checks.add(
                            check(
                                    Property.SEES_EVERY_EDIT,
                                    new Injection(
                                            scenarios.main,
                                            write.as(WriteFault.EDIT_DURING),
                                            each.edited(),
                                            History.like(explorer, each.created())
                                                    .or(History.like(explorer, each.edited()))),
                                    " (" + each.edit() + ")")));
            if (explorer.reference(scenarios.delete).failure() == null) {
                checks.add(
                        check(
                                Property.SEES_EVERY_EDIT,
                                new Injection(
                                        scenarios.main,
                                        write.as(WriteFault.DELETE_DURING),
                                        scenarios.delete,
                                        noFurtherLeftovers()),
                                ""));
            }
        }
        return checks;
    }

    private Goal noFurtherLeftovers() {
        Goal clean = scenarios::leftovers;
        return clean.only(each ->
                !scenarios.explorer.reference(scenarios.delete).state().contains(each.object()));
    }

    private Check check(Property property, Injection injection, String remark) {
        var step = injection.scenario().name();
        return Check.of(
                property,
                step + ":" + injection.fault().id(),
                () ->
                        switch (scenarios.explorer.judge(
                                injection, scenarios.explorer.run(injection))) {
                            case Verdict.Survived survived -> Outcome.PASSED;
                            case Verdict.NotInjected absent ->
                                    new Outcome.Skipped("the write did not occur in this run");
                            case Verdict.FailsWithoutFault unstable ->
                                    new Outcome.Skipped("the problem also occurs without a fault");
                            case Verdict.Failed(var problem, boolean reproduced) -> {
                                var title =
                                        "Step \"%s\" ends wrongly with %s%s%s"
                                                .formatted(
                                                        step,
                                                        injection.fault().description(),
                                                        remark,
                                                        reproduced ? "" : ", in one of two runs");
                                var outcome = scenarios.outcome(title, problem);
                                yield outcome instanceof Outcome.Failed failed
                                        ? failed.withCause(property.id() + " " + failed.cause())
                                                .standing(() -> stands(problem, injection.goal()))
                                        : outcome;
                            }
                        });
    }

    private boolean stands(Problem problem, Goal goal) {
        var now = problem.run().problem(goal);
        return now != null && !scenarios.explorer.occursWithoutFault(now);
    }
}
