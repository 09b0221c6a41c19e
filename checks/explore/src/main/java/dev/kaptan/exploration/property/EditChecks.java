package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.Problem;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The checks of edits without any fault. */
final class EditChecks {
    private EditChecks() {}

    static List<Check> levelTriggered(Scenarios scenarios) {
        var checks = new ArrayList<Check>();
        for (var edit : scenarios.edits()) {
            checks.add(
                    new Check(
                            Property.LEVEL_TRIGGERED, "edit:" + edit.id(), now -> edit(now, edit)));
            checks.add(
                    new Check(
                            Property.LEVEL_TRIGGERED,
                            "revert:" + edit.id(),
                            now -> revert(now, edit)));
        }
        checks.add(new Check(Property.LEVEL_TRIGGERED, "recreate", EditChecks::recreate));
        return checks;
    }

    private static Outcome edit(Scenarios scenarios, Edit edit) {
        var failed = scenarios.judge.check(scenarios.created(edit), Goal.NONE);
        if (failed != null) {
            return scenarios.outcome(
                    "The operator fails on a sample that is created after " + edit.description(),
                    failed);
        }
        var reason = scenarios.whyUnusable(edit);
        if (reason != null) {
            return new Outcome.Skipped(reason);
        }
        scenarios.check(edit);
        return endsLike(
                scenarios,
                "After " + edit.description(),
                "the state differs from that of a new resource",
                scenarios.edited(edit),
                scenarios.created(edit));
    }

    static Outcome revert(Scenarios scenarios, Edit edit) {
        var edited = edit(scenarios, edit);
        return edited instanceof Outcome.Passed
                        || (edited instanceof Outcome.Noted && scenarios.check(edit) == null)
                ? endsLike(
                        scenarios,
                        "After %s and reverting that".formatted(edit.description()),
                        "the state is not as before",
                        scenarios.reverted(edit),
                        scenarios.before(edit))
                : new Outcome.Skipped("the edit itself has not passed");
    }

    static Outcome recreate(Scenarios scenarios) {
        return endsLike(
                scenarios,
                "After deleting the samples and creating them again",
                "the state is not as before",
                scenarios.recreate(),
                scenarios.main);
    }

    /** Compares the ends of two ways to the same samples. */
    private static Outcome endsLike(
            Scenarios scenarios, String when, String otherwise, Scenario scenario, Scenario model) {
        var judge = scenarios.judge;
        var problem = judge.check(scenario, History.like(judge, model));
        if (problem == null) {
            var hashes =
                    History.withHashes(judge, model).unmetBy(judge.reference(scenario).state());
            return hashes.isEmpty()
                            || judge.reference(scenario).problem(History.like(judge, model)) != null
                    ? Outcome.PASSED
                    : new Outcome.Noted(
                            "%s, only a hash differs, which may include the generation: %s"
                                    .formatted(when, hashes.getFirst().location()));
        }
        if (History.isOfPullPolicy(
                problem, judge.reference(Objects.requireNonNull(scenario.previous())).state())) {
            return new Outcome.Noted(
                    "%s, a container keeps the default imagePullPolicy of its earlier tag"
                            .formatted(when));
        }
        var defaulted = defaultedField(scenarios, problem);
        if (defaulted.isPresent() && problem.run().scenario().step() instanceof Step.Apply apply) {
            problem = despiteDefaults(scenarios, problem, apply);
            if (problem == null) {
                return new Outcome.Noted(
                        "%s, the sample itself has other defaults: %s"
                                .formatted(when, defaulted.get()));
            }
        }
        var refusal =
                SampleStatus.refusal(
                        scenarios.subject, problem.run(), judge.reference(model).state());
        if (problem.run().failure() == null && refusal.isPresent()) {
            return new Outcome.Noted(
                    "%s, the operator declines: %s".formatted(when, refusal.get()));
        }
        var stale =
                problem.differences().stream()
                        .filter(each ->
                                each instanceof Difference.Field
                                        && !scenarios.subject.isSample(each.object()))
                        .map(each -> each.object() + " is not updated");
        return scenarios.outcome(when + ", " + otherwise, problem, stale.toArray(String[]::new));
    }

    /** A webhook or the operator fills in what a sample lacks, and a later edit keeps that. */
    private static Optional<String> defaultedField(Scenarios scenarios, Problem problem) {
        if (!(problem.run().scenario().step() instanceof Step.Apply apply)) {
            return Optional.empty();
        }
        var given =
                apply.to().stream()
                        .flatMap(each -> ObjectFields.of(each.object()).keySet().stream())
                        .toList();
        return problem.differences().stream()
                .filter(each ->
                        each instanceof Difference.Field field
                                && scenarios.subject.isSample(field.object())
                                && field.path().startsWith("spec.")
                                && !given.contains(field.path()))
                .map(Difference::location)
                .findFirst();
    }

    /**
     * Compares the state with that of new samples that have the same defaults. Returns null if they
     * are alike, or if no such samples can be created.
     */
    private static @Nullable Problem despiteDefaults(
            Scenarios scenarios, Problem problem, Step.Apply apply) {
        var judge = scenarios.judge;
        var run = problem.run();
        var model = scenarios.createdAsStored(apply.to(), run.state());
        if (judge.observed(model).failure() != null) {
            return null;
        }
        var rest = judge.check(run.scenario(), History.like(judge, model));
        return rest == null || defaultedField(scenarios, rest).isPresent() ? null : rest;
    }

    /** Any other field may well have no effect on objects, or only together with another. */
    static List<Check> usesFields(Scenarios scenarios) {
        return scenarios.pods(scenarios.firstRun.state()).findAny().isEmpty()
                ? List.of()
                : scenarios.accepted(scenarios.subject.podFieldEdits).stream()
                        .map(edit ->
                                new Check(
                                        Property.USES_FIELDS,
                                        edit.id(),
                                        now -> usesField(now, edit)))
                        .toList();
    }

    private static Outcome usesField(Scenarios scenarios, Edit edit) {
        var judge = scenarios.judge;
        var refusal = scenarios.whyRefused(edit);
        if (refusal != null) {
            return new Outcome.Skipped(refusal);
        }
        var created = scenarios.created(edit);
        var unedited = judge.like(scenarios.main);
        // A run that ended early would differ too, but that only hides a finding.
        if (scenarios.hasEffect(unedited, judge.reference(created))
                || scenarios.hasEffect(unedited, judge.observed(created))) {
            return Outcome.PASSED;
        }
        var field = Objects.requireNonNull(edit.field());
        var title =
                "%s of %s %s has no effect"
                        .formatted(field.path(), field.sample().kind(), field.sample().name());
        return new Outcome.Failed(
                title,
                "After %s, a new resource gets the same objects and the same status."
                        .formatted(edit.description()),
                field.id(),
                Set.of(field.podFieldId()),
                judge.reference(created));
    }

    static List<Check> recovers(Scenarios scenarios) {
        return scenarios.pods(scenarios.firstRun.state()).findAny().isEmpty()
                ? List.of()
                : scenarios.accepted(scenarios.subject.breakingEdits).stream()
                        .map(edit ->
                                new Check(Property.RECOVERS, edit.id(), now -> recovers(now, edit)))
                        .toList();
    }

    /**
     * Compares only the specs of the operator's objects. A StatefulSet does not replace a Pod that
     * never was ready, which is no fault of the operator.
     *
     * @see <a href="https://github.com/kubernetes/kubernetes/issues/67250">kubernetes#67250</a>
     */
    private static Outcome recovers(Scenarios scenarios, Edit edit) {
        var judge = scenarios.judge;
        var broken = scenarios.main.then("break", edit.step());
        var crash = judge.check(broken, Goal.NONE);
        if (crash != null) {
            return scenarios.outcome(
                    "The operator fails after %s, with which Pods never become ready"
                            .formatted(edit.description()),
                    crash);
        }
        if (!hasUnreadyPod(scenarios, judge.reference(broken))) {
            return new Outcome.Skipped("no Pod is affected by " + edit.description());
        }
        var repaired = broken.then("revert", edit.step().reversed());
        var problem =
                judge.check(
                        repaired,
                        History.like(judge, scenarios.main)
                                .only(each ->
                                        !(each instanceof Difference.Field field
                                                        && field.path().startsWith("status."))
                                                && !each.object().startsWith("Pod ")));
        var when =
                "After %s, with which Pods never become ready, and reverting that"
                        .formatted(edit.description());
        if (problem != null && defaultedField(scenarios, problem).isPresent()) {
            return new Outcome.Skipped("reverting the edit does not restore the sample's defaults");
        }
        if (problem == null
                && hasUnreadyPod(scenarios, judge.reference(repaired))
                && hasUnreadyPod(scenarios, judge.observed(repaired))) {
            return new Outcome.Noted(when + ", a Pod stays unready until someone deletes it");
        }
        return scenarios.outcome(
                when + ", the operator does not restore its objects", problem, "does not recover");
    }

    private static boolean hasUnreadyPod(Scenarios scenarios, RunResult run) {
        return scenarios
                .pods(run.state())
                .anyMatch(each -> Json.text(each.object(), "status", "phase").equals("Pending"));
    }
}
