package dev.kaptan.exploration.run;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.Variation;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.TimelineEntry;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs scenarios, each time on a new cluster. Runs without a fault define the expected state and
 * show what varies; a fault is blamed only for what they do not show. Not thread-safe.
 *
 * <p>Methods that run a scenario throw {@link CancellationException} if the thread is interrupted.
 *
 * @see <a href="https://www.usenix.org/conference/osdi22/presentation/sun">Sieve (OSDI 2022)</a>
 */
public final class Explorer {

    /** The runs without a fault that must pass before one is blamed. */
    private static final int CONTROL_RUNS = 3;

    private static final int ATTEMPTS = 3;

    private final Supplier<Testbed> testbeds;
    private final RunSettings settings;
    private final Variation variation = new Variation();
    private final Map<Scenario, Reference> references = new IdentityHashMap<>();
    private final List<Problem> instabilities = new ArrayList<>();
    private final Set<List<String>> reproduced = new HashSet<>();

    /** How long a run without a goal must be quiet. It covers the operator's known timers. */
    private Duration longQuietPeriod;

    /**
     * @param testbeds each thread has at most one testbed open
     */
    public Explorer(Supplier<Testbed> testbeds, RunSettings settings) {
        this.testbeds = testbeds;
        this.settings = settings;
        longQuietPeriod = settings.longQuietPeriod();
    }

    public Variation variation() {
        return variation;
    }

    /** Returns the runs without a fault that did not end like others of their scenario. */
    public List<Problem> instabilities() {
        return List.copyOf(instabilities);
    }

    /** Returns a run of a scenario without a fault, and runs it if there is none yet. */
    public RunResult reference(Scenario scenario) {
        if (!references.containsKey(scenario)) {
            var goal = scenario.goal();
            var run =
                    run(
                            scenario,
                            null,
                            goal,
                            goal == Goal.NONE ? longQuietPeriod : settings.longQuietPeriod());
            add(scenario, run, !goal.unmetBy(run.state()).isEmpty());
        }
        return referenceOf(scenario).first();
    }

    /** Like {@link #reference}, but the operator was observed for a whole timeout at the end. */
    public RunResult observedReference(Scenario scenario) {
        var known = references.get(scenario);
        if (known == null || known.observed.isEmpty()) {
            add(scenario, observe(scenario), true);
        }
        return referenceOf(scenario).first();
    }

    private RunResult observe(Scenario scenario) {
        var run = run(scenario, null, Goal.NONE, settings.timeout());
        var times =
                new NewWrites().among(run.lastStep()).stream().map(TimelineEntry::time).toList();
        for (int i = 1; i < times.size(); i++) {
            var pause =
                    Duration.between(times.get(i - 1), times.get(i)).plus(settings.quietPeriod());
            longQuietPeriod = Collections.max(List.of(longQuietPeriod, pause));
        }
        return run;
    }

    private Reference referenceOf(Scenario scenario) {
        return references.computeIfAbsent(scenario, any -> new Reference());
    }

    private void add(Scenario scenario, RunResult run, boolean observed) {
        var reference = referenceOf(scenario);
        if (run.failure() != null && !reference.runs.isEmpty()) {
            instabilities.add(new Problem(run, List.of()));
            return;
        }
        reference.runs.add(run);
        if (observed) {
            reference.observed.add(run);
        }
    }

    /** Returns the goal of ending as a scenario does without a fault. */
    public Goal like(Scenario scenario) {
        return like(scenario, UnaryOperator.identity());
    }

    /** Like {@link #like(Scenario)}, for a part of both states. */
    public Goal like(Scenario scenario, UnaryOperator<FinalState> part) {
        reference(scenario);
        return state ->
                referenceOf(scenario).accepted().stream()
                        .map(run ->
                                variation.differences(part.apply(run.state()), part.apply(state)))
                        .min(Comparator.comparingInt(List::size))
                        .orElseThrow();
    }

    /** Returns how a scenario misses its goal without a fault, if it does so repeatedly. */
    public @Nullable Problem check(Scenario scenario) {
        var problem = reference(scenario).problem(scenario.goal());
        if (problem == null || problem.run().failure() != null) {
            return problem;
        }
        if (referenceOf(scenario).runs.size() < 2) {
            repeat(scenario);
        }
        var all =
                referenceOf(scenario).accepted().stream()
                        .map(run -> run.problem(scenario.goal()))
                        .toList();
        return all.contains(null) ? null : all.getFirst();
    }

    /**
     * Returns the faults at the writes that occur in two complete runs. The others depend on
     * timing.
     */
    public List<Fault> faults(Scenario scenario) {
        if (reference(scenario).failure() != null) {
            return List.of();
        }
        if (referenceOf(scenario).runs.size() < 2) {
            repeat(scenario);
        }
        // The earliest run may have ended during a pause of the operator, as at a cold start.
        var first = referenceOf(scenario).first();
        var goal = like(scenario);
        var other =
                referenceOf(scenario).runs.reversed().stream()
                        .filter(run -> run != first && run.problem(goal) == null)
                        .findFirst()
                        .orElse(first);
        return first.points().stream().filter(other.points()::contains).toList();
    }

    /** Runs a scenario once more without a fault, and learns from the outcome. */
    public void repeat(Scenario scenario) {
        learnFrom(scenario, run(scenario, null, like(scenario), settings.longQuietPeriod()));
    }

    private void learnFrom(Scenario scenario, RunResult run) {
        boolean deviates = run.failure() == null && !like(scenario).unmetBy(run.state()).isEmpty();
        add(scenario, run, deviates); // a run ends in an unexpected state only at the timeout
        if (deviates) {
            learnVariation(scenario);
        }
    }

    /** Explains the differences among the observed runs, of which a third helps to judge them. */
    private void learnVariation(Scenario scenario) {
        var reference = referenceOf(scenario);
        if (reference.observed.size() < 2 || !confirmsVaryingFields(scenario)) {
            add(scenario, observe(scenario), true);
        }
        if (variation.learnNames(reference.first().state(), reference.observed.getLast().state())) {
            references.remove(scenario);
            observedReference(scenario);
            repeat(scenario);
            return;
        }
        var states = reference.runs.stream().map(RunResult::state).toList();
        var known =
                instabilities.stream()
                        .flatMap(each -> each.symptoms().stream())
                        .collect(Collectors.toSet());
        for (var run : reference.observed) {
            var significant = new ArrayList<Difference>();
            for (var difference : variation.differences(reference.first().state(), run.state())) {
                if (difference instanceof Difference.Field field
                        && Variation.isIncidental(field, states)) {
                    variation.learn(field);
                } else if (known.add(difference.location())) {
                    significant.add(difference);
                }
            }
            if (!significant.isEmpty()) {
                instabilities.add(new Problem(run, significant));
            }
        }
    }

    /** Adds a run that need not be observed, if it differs only in fields that vary already. */
    private boolean confirmsVaryingFields(Scenario scenario) {
        var reference = referenceOf(scenario);
        var varying =
                variation
                        .differences(
                                reference.first().state(), reference.observed.getLast().state())
                        .stream()
                        .filter(Difference.Field.class::isInstance)
                        .map(Difference::location)
                        .toList();
        var goal = like(scenario).only(each -> !varying.contains(each.location()));
        var run = run(scenario, null, goal, settings.longQuietPeriod());
        add(scenario, run, !goal.unmetBy(run.state()).isEmpty());
        return run.problem(goal) == null;
    }

    /** Returns the injection of a fault after which a scenario must end as it does without one. */
    public Injection injection(Scenario scenario, Fault fault) {
        return new Injection(scenario, fault, scenario, like(scenario));
    }

    /** Judges a run with a fault. If it has a problem, it takes further runs to find the cause. */
    public Verdict judge(Injection injection, RunResult run) {
        int known = instabilities.size();
        if (run.fault() == null) {
            learnFrom(injection.scenario(), run);
            return instabilities.size() > known
                    ? new Verdict.FailsWithoutFault(instabilities.getLast())
                    : new Verdict.NotInjected();
        }
        var problem = run.problem(injection.goal());
        if (problem != null && reproduced.contains(problem.symptoms())) {
            return new Verdict.Failed(problem, true);
        }
        for (int i = 0; i < CONTROL_RUNS && problem != null && !occursWithoutFault(problem); i++) {
            if (referenceOf(injection.control()).observed.isEmpty()) {
                observedReference(injection.control());
            } else {
                repeat(injection.control());
            }
            problem = run.problem(injection.goal());
        }
        if (problem == null || occursWithoutFault(problem)) {
            return problem == null && instabilities.size() == known
                    ? new Verdict.Survived()
                    : new Verdict.FailsWithoutFault(instabilities.getLast());
        }
        var again = run(injection).problem(injection.goal());
        boolean repeats =
                again != null && !Collections.disjoint(again.symptoms(), problem.symptoms());
        if (repeats && run.failure() == null) { // failures are too alike to vouch for each other
            reproduced.add(problem.symptoms());
        }
        return new Verdict.Failed(problem, repeats);
    }

    /** Returns whether runs without a fault have shown all symptoms of a problem. */
    public boolean occursWithoutFault(Problem problem) {
        return instabilities.stream()
                .flatMap(each -> each.symptoms().stream())
                .toList()
                .containsAll(problem.symptoms());
    }

    /** Performs one run with a fault. For a scenario of one step, it changes nothing here. */
    public RunResult run(Injection injection) {
        return run(
                injection.scenario(),
                injection,
                like(injection.scenario()),
                settings.quietPeriod());
    }

    /**
     * Repeats a run until it reaches its last step.
     *
     * @param goal applies unless the fault is injected
     */
    private RunResult run(
            Scenario scenario, @Nullable Injection injection, Goal goal, Duration quiet) {
        scenario.prefixes().forEach(this::reference);
        for (int attempt = 1; ; attempt++) {
            var run = runOnce(scenario, injection, goal, quiet);
            if (run.scenario() == scenario) {
                return run;
            }
            learnFrom(run.scenario(), run);
            if (attempt == ATTEMPTS) {
                var failure =
                        new RunFailure(
                                RunFailure.Reason.DIVERGES,
                                "The step \"%s\" ended differently in each of %d runs."
                                        .formatted(run.scenario().name(), ATTEMPTS));
                return new RunResult(
                        scenario,
                        null,
                        run.state(),
                        failure,
                        List.of(),
                        run.timeline(),
                        List.of(),
                        run.diagnostics());
            }
        }
    }

    private RunResult runOnce(
            Scenario scenario, @Nullable Injection injection, Goal goal, Duration quiet) {

        var fault = injection == null ? null : injection.fault();
        try (var testbed = testbeds.get();
                var run = new SupervisedRun(testbed, settings, variation, injection)) {
            var step = scenario;
            try {
                for (var earlier : scenario.prefixes()) {
                    step = earlier;
                    earlier.action().perform(run);
                    var expected = like(earlier);
                    if (!expected.unmetBy(run.settle(expected, settings.quietPeriod().dividedBy(4)))
                            .isEmpty()) {
                        return run.result(earlier, fault, null, true);
                    }
                }
                step = scenario;
                run.performLast(scenario.action());
                Goal expected =
                        injection == null
                                ? goal
                                : state ->
                                        (run.faultInjected() ? injection.goal() : goal)
                                                .unmetBy(state);
                return run.result(
                        scenario,
                        fault,
                        null,
                        !expected.unmetBy(run.settle(expected, quiet)).isEmpty());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the exploration was interrupted");
            } catch (RunFailure | ApiException thrown) {
                return run.result(step, fault, RunFailure.of(thrown), true);
            }
        }
    }
}
