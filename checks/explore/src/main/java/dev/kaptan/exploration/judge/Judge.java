package dev.kaptan.exploration.judge;

import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.judge.RunPlan.Purpose;
import dev.kaptan.observation.settling.Settling;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.state.ObjectState;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Evaluates queries about an operator from its runs so far. Runs without a fault define the
 * expected state and show what varies; a fault is blamed only for what they do not show.
 *
 * <p>A query is a pure function of a judge. If it calls a method that lacks a run, {@link #decide}
 * abandons it and returns the plan of that run. It is then evaluated again from its beginning, so
 * it reads as a sequence although it keeps no state. The goals that the methods return never need a
 * run.
 *
 * @see <a href="https://www.usenix.org/conference/osdi22/presentation/sun">Sieve (OSDI 2022)</a>
 */
public final class Judge {
    /** The runs without a fault that must follow a problem before the fault is blamed. */
    private static final int CONTROL_RUNS = 3;

    private static final int MAX_INJECTIONS = 3;

    /** An earlier step has a known end, so it needs only this part of a quiet period. */
    private static final int EARLIER_QUIET_DIVISOR = 4;

    private final Evidence evidence;
    private final RunSettings settings;

    private Judge(Evidence evidence) {
        this.evidence = evidence;
        settings = evidence.settings;
    }

    private static final class MissingRun extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient RunPlan plan;

        MissingRun(RunPlan plan) {
            super(null, null, false, false);
            this.plan = plan;
        }
    }

    /** Returns the result of a query, or the next run that it needs. */
    public static <T> Decision<T> decide(Evidence evidence, Function<Judge, T> query) {
        try {
            return new Decision.Decided<>(query.apply(new Judge(evidence)));
        } catch (MissingRun missing) {
            return new Decision.RunFirst<>(missing.plan);
        }
    }

    public Evidence evidence() {
        return evidence;
    }

    public RunSettings settings() {
        return settings;
    }

    /** Returns a run of a scenario without a fault, if there is one already. */
    public Optional<RunResult> known(Scenario scenario) {
        return Optional.ofNullable(evidence.references.get(scenario)).map(Reference::first);
    }

    /**
     * Returns a run of a scenario without a fault, which has waited for a goal if it is the first.
     */
    public RunResult reference(Scenario scenario, Goal goal) {
        return runs(scenario, Purpose.FIRST, goal).first();
    }

    public RunResult reference(Scenario scenario) {
        return reference(scenario, Goal.NONE);
    }

    /** Like {@link #reference}, but the operator was observed for a whole timeout at the end. */
    public RunResult observed(Scenario scenario) {
        var runs = runs(scenario, Purpose.OBSERVE, Goal.NONE);
        if (runs.observed().isEmpty()) {
            throw missing(scenario, Purpose.OBSERVE, Goal.NONE, runs.attempts());
        }
        return runs.first();
    }

    /**
     * Like {@link #observed}, but once waits for the requeue delay until a goal is met. Many
     * operators poll for the readiness of their objects, rather than watch them.
     */
    public RunResult completed(Scenario scenario, Goal goal) {
        if (settings.requeueDelay().compareTo(settings.timeout()) > 0
                && !evidence.awaitedCompletions.contains(scenario)) {
            throw missing(scenario, Purpose.AWAIT_COMPLETION, goal, 0);
        }
        return observed(scenario);
    }

    private Reference runs(Scenario scenario) {
        return runs(scenario, Purpose.FIRST, Goal.NONE);
    }

    /**
     * Returns the runs of a scenario, of which there is at least one, with all differences
     * explained.
     */
    private Reference runs(Scenario scenario, Purpose first, Goal goal) {
        var previous = scenario.previous();
        if (previous != null && reference(previous).failure() != null) {
            return Reference.EMPTY.with(
                    reference(previous).blocking(scenario, "fails"), true, false);
        }
        var runs = evidence.references.get(scenario);
        if (runs == null) {
            throw missing(scenario, first, goal, 0);
        }
        if (runs.unexplained() && runs.observed().size() < 2) {
            throw missing(scenario, Purpose.OBSERVE, Goal.NONE, runs.attempts());
        }
        if (runs.unexplained()) {
            var varying =
                    evidence
                            .variation()
                            .differences(runs.first().state(), runs.observed().getLast().state())
                            .stream()
                            .filter(Difference.Field.class::isInstance)
                            .map(Difference::location)
                            .toList();
            throw missing(
                    scenario,
                    Purpose.REPEAT,
                    again(runs).only(each -> !varying.contains(each.location())),
                    runs.attempts());
        }
        return runs;
    }

    /** Requires a number of runs of a scenario without a fault, unless it always fails. */
    public void repeat(Scenario scenario, int count) {
        var runs = runs(scenario);
        if (runs.attempts() < count && runs.first().failure() == null) {
            throw missing(scenario, Purpose.REPEAT, again(runs), runs.attempts());
        }
    }

    /** Requires the runs that explain the differences among all runs so far. */
    public void explainAll() {
        evidence.references.keySet().forEach(this::runs);
    }

    /** Returns the goal of ending as a scenario does without a fault. */
    public Goal like(Scenario scenario) {
        return like(scenario, UnaryOperator.identity());
    }

    /** Like {@link #like(Scenario)}, for a part of both states. */
    public Goal like(Scenario scenario, UnaryOperator<FinalState> part) {
        return like(runs(scenario), part);
    }

    private Goal like(Reference runs, UnaryOperator<FinalState> part) {
        var variation = evidence.variation();
        var expected = runs.accepted().stream().map(run -> part.apply(run.state())).toList();
        return state ->
                expected.stream()
                        .map(each -> variation.differences(each, part.apply(state)))
                        .min(Comparator.comparingInt(List::size))
                        .orElseThrow();
    }

    /** A further run does not wait for another run's passwords. */
    private Goal again(Reference runs) {
        return like(runs, UnaryOperator.identity())
                .only(each -> !(each instanceof Difference.Field field && field.isOfHashes()));
    }

    /** Returns how a scenario misses a goal without a fault, if it does so repeatedly. */
    public @Nullable Problem check(Scenario scenario, Goal goal) {
        var runs = runs(scenario, Purpose.FIRST, goal);
        var problem = runs.first().problem(goal);
        var failure = runs.first().failure();
        if (problem == null || (failure != null && failure.reason().isInconclusive())) {
            return problem;
        }
        if (runs.attempts() < 2) {
            throw failure == null
                    ? missing(scenario, Purpose.REPEAT, again(runs), 1)
                    : missing(scenario, Purpose.FIRST, goal, 1);
        }
        if (runs.accepted().stream().anyMatch(run -> run.problem(goal) == null)) {
            return null;
        }
        if (mayAwaitRequeue(runs.first(), null)) {
            throw missing(scenario, Purpose.AWAIT_REQUEUE, goal, 0);
        }
        return problem;
    }

    /**
     * What a restart repairs, a periodic sync does too. One long wait for each step shows if there
     * is one.
     */
    private boolean mayAwaitRequeue(RunResult run, @Nullable Injection injection) {
        return run.ending() == RunResult.Ending.REPAIRED_BY_RESTART
                && settings.requeueDelay().compareTo(settings.timeout()) > 0
                && !evidence.withoutRequeue.containsKey(run.scenario().name())
                && !evidence.inconclusiveWaits.contains(
                        new RunPlan.Key(run.scenario(), injection, Purpose.AWAIT_REQUEUE, 0));
    }

    /** Returns for how long the operator has left the wrong state of a run as it was, at least. */
    public Duration waited(RunResult run) {
        var longer = evidence.withoutRequeue.get(run.scenario().name());
        return longer != null
                        && longer.scenario().equals(run.scenario())
                        && Objects.equals(longer.fault(), run.fault())
                ? settings.requeueDelay()
                : settings.timeout();
    }

    /** Returns the faults that apply in two complete runs. The others depend on timing. */
    public List<Fault> faults(Scenario scenario) {
        repeat(scenario, 2);
        var runs = runs(scenario);
        if (runs.first().failure() != null) {
            return List.of();
        }
        // The earliest run may have ended during a pause of the operator, as at a cold start.
        // One in which this step was not the last lists no faults.
        var goal = like(scenario);
        var complete =
                runs.runs().reversed().stream()
                        .filter(run -> !run.trace().points().isEmpty() && run.problem(goal) == null)
                        .limit(2)
                        .toList();
        return complete.isEmpty()
                ? List.of()
                : complete.getLast().trace().points().stream()
                        .filter(complete.getFirst().trace().points()::contains)
                        .toList();
    }

    /** Returns whether a fault keeps the operator from reaching a goal. */
    public Verdict verdict(Injection injection, Goal goal) {
        var injected = evidence.injections.get(injection);
        if (injected == null) {
            throw missing(injection, Purpose.INJECT, goal, 0);
        }
        var runs = injected.runs();
        var problem = runs.isEmpty() ? null : runs.getFirst().problem(goal);
        if (!runs.isEmpty() && runs.getFirst().fault() == null) {
            return new Verdict.NotInjected();
        } else if (problem == null) {
            return new Verdict.Survived();
        } else if (occursWithoutFault(problem)) {
            return new Verdict.FailsWithoutFault();
        }
        var repeated = repetition(problem, injection, goal);
        if (repeated == null) {
            observed(injection.control());
            repeat(injection.control(), injected.controlRuns() + CONTROL_RUNS);
            if (runs.size() < MAX_INJECTIONS) {
                throw missing(injection, Purpose.CONFIRM, goal, runs.size());
            }
            return beganBeforeFault(problem, injection.control())
                    ? new Verdict.Race(problem)
                    : new Verdict.NotReproduced(problem);
        }
        if (mayAwaitRequeue(repeated.run(), injection)) {
            throw missing(injection, Purpose.AWAIT_REQUEUE, goal, 0);
        }
        return new Verdict.Failed(
                injection.fault().equals(repeated.run().fault()) ? repeated : problem);
    }

    /** Returns whether runs without a fault have shown all symptoms of a problem. */
    public boolean occursWithoutFault(Problem problem) {
        return evidence.unstableSymptoms().containsAll(problem.symptoms());
    }

    /**
     * Returns the problem of a confirming run. That of another fault in the same step counts if it
     * has just the same differences. Failures are too alike to vouch for each other.
     */
    private @Nullable Problem repetition(Problem problem, Injection injection, Goal goal) {
        var unstable = evidence.unstableSymptoms();
        var seen = new HashSet<>(problem.symptoms());
        for (var confirmation : confirmations(injection, goal).toList()) {
            if (confirmation.symptoms().stream()
                    .anyMatch(each -> seen.contains(each) && !unstable.contains(each))) {
                return confirmation;
            }
            seen.addAll(confirmation.symptoms());
        }
        return evidence.injections.keySet().stream()
                .filter(other ->
                        problem.run().failure() == null
                                && other.scenario().equals(injection.scenario())
                                && other.control().equals(injection.control()))
                .flatMap(other -> confirmations(other, goal))
                .filter(each -> each.symptoms().equals(problem.symptoms()))
                .findFirst()
                .orElse(null);
    }

    private Stream<Problem> confirmations(Injection injection, Goal goal) {
        return Objects.requireNonNull(evidence.injections.get(injection)).runs().stream()
                .skip(1)
                .filter(run -> run.fault() != null)
                .flatMap(run -> Stream.ofNullable(run.problem(goal)));
    }

    /** Returns whether a wrong value was there before the fault, and never in a run without it. */
    private boolean beganBeforeFault(Problem problem, Scenario control) {
        var before = reader().add(problem.run().trace().beforeFault()).read().objects();
        var usual =
                runs(control).runs().stream()
                        .flatMap(run -> reader().versions(run.trace().timeline()).stream())
                        .toList();
        return problem.differences().stream()
                .anyMatch(each ->
                        each instanceof Difference.Field field
                                && hasValue(before, field)
                                && !hasValue(usual, field));
    }

    private FinalStateReader reader() {
        return new FinalStateReader(evidence.variation(), settings.ignoredFields());
    }

    private static boolean hasValue(List<ObjectState> objects, Difference.Field field) {
        var value = field.actual();
        return value != null
                && objects.stream()
                        .anyMatch(each ->
                                each.name().equals(field.object())
                                        && value.equals(each.fields().get(field.path())));
    }

    private MissingRun missing(Scenario scenario, Purpose purpose, Goal goal, int ordinal) {
        return missing(new RunPlan.Key(scenario, null, purpose, ordinal), goal, goal);
    }

    private MissingRun missing(Injection injection, Purpose purpose, Goal goal, int ordinal) {
        return missing(
                new RunPlan.Key(injection.scenario(), injection, purpose, ordinal),
                again(runs(injection.scenario())),
                goal);
    }

    private MissingRun missing(RunPlan.Key key, Goal goal, Goal afterFault) {
        var earlier =
                key.scenario().prefixes().stream()
                        .map(each ->
                                new RunPlan.Wait(
                                        again(runs(each)),
                                        limits(
                                                settings.quietPeriod()
                                                        .dividedBy(EARLIER_QUIET_DIVISOR),
                                                evidence.timeout())))
                        .toList();
        var quiet =
                switch (key.purpose()) {
                    case FIRST ->
                            goal.equals(Goal.NONE)
                                    ? evidence.longQuietPeriod()
                                    : settings.longQuietPeriod();
                    case REPEAT, AWAIT_REQUEUE, AWAIT_COMPLETION -> settings.longQuietPeriod();
                    case OBSERVE -> evidence.observationPeriod();
                    case INJECT, CONFIRM -> settings.quietPeriod();
                };
        var timeout =
                key.purpose() == Purpose.AWAIT_REQUEUE || key.purpose() == Purpose.AWAIT_COMPLETION
                        ? settings.requeueDelay().plus(settings.longQuietPeriod())
                        : evidence.timeout();
        return new MissingRun(
                new RunPlan(
                        key,
                        earlier,
                        new RunPlan.Wait(goal, limits(quiet, timeout)),
                        afterFault,
                        evidence.variation()));
    }

    private Settling.Limits limits(Duration quiet, Duration timeout) {
        return new Settling.Limits(quiet, settings.longQuietPeriod(), timeout);
    }
}
