package dev.kaptan.exploration.judge;

import dev.kaptan.helpers.time.Durations;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.Variation;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs so far, and what they show about the operator. Immutable. */
public final class Evidence {
    /** A scenario is given up after this many runs that did not get to its last step. */
    private static final int ATTEMPTS = 3;

    /**
     * A run without a fault that did not end like others of its scenario.
     *
     * @param check the ID of the check or property that needed the run
     */
    public record Instability(Problem problem, String check) {}

    /**
     * A permission that the operator lacks.
     *
     * @param check the ID of the check or property in which it was first needed
     */
    public record Denial(String permission, String message, String check) {}

    /**
     * The runs with one fault.
     *
     * @param runs empty if the operator has survived, since such runs would fill the heap
     * @param controlRuns the number of runs of the control before the first of these
     */
    record Injected(List<RunResult> runs, int controlRuns) {
        static final Injected SURVIVED = new Injected(List.of(), 0);
    }

    final RunSettings settings;
    final Map<Scenario, Reference> references = new LinkedHashMap<>();
    final Map<Injection, Injected> injections = new HashMap<>();

    /** The run for each name of a step after which no periodic sync has come. */
    final Map<String, RunResult> withoutRequeue = new HashMap<>();

    /** The waits for a periodic sync that did not get to the wrong state. */
    final Set<RunPlan.Key> inconclusiveWaits = new HashSet<>();

    final Set<Scenario> awaitedCompletions = new HashSet<>();

    private final Map<RunPlan.Key, Integer> diverged = new HashMap<>();
    private final List<Instability> instabilities = new ArrayList<>();
    private final Map<String, Denial> denials = new LinkedHashMap<>();
    private final Set<RequestInfo> requests = new HashSet<>();
    private Variation variation = Variation.NONE;
    private Duration longestPause = Duration.ZERO;
    private Duration requeue = Duration.ZERO;
    private int runs;

    /** Begins without any run. */
    public Evidence(RunSettings settings) {
        this.settings = settings;
    }

    private Evidence(Evidence known) {
        settings = known.settings;
        references.putAll(known.references);
        injections.putAll(known.injections);
        withoutRequeue.putAll(known.withoutRequeue);
        inconclusiveWaits.addAll(known.inconclusiveWaits);
        awaitedCompletions.addAll(known.awaitedCompletions);
        diverged.putAll(known.diverged);
        instabilities.addAll(known.instabilities);
        denials.putAll(known.denials);
        requests.addAll(known.requests);
        variation = known.variation;
        longestPause = known.longestPause;
        requeue = known.requeue;
        runs = known.runs;
    }

    public int runs() {
        return runs;
    }

    public Variation variation() {
        return variation;
    }

    public List<Instability> instabilities() {
        return List.copyOf(instabilities);
    }

    /** Returns the runs without a fault. */
    public Stream<RunResult> referenceRuns() {
        return references.values().stream().flatMap(each -> each.runs().stream());
    }

    public List<Denial> denials() {
        return List.copyOf(denials.values());
    }

    /** Returns the requests of the operator in all runs. */
    public Set<RequestInfo> requests() {
        return Set.copyOf(requests);
    }

    /** Returns the longest wait for a periodic sync that has repaired a state, or zero. */
    public Duration requeue() {
        return requeue;
    }

    /**
     * Returns how long a run without a goal must be quiet. It covers the operator's known timers.
     */
    Duration longQuietPeriod() {
        return Durations.max(settings.longQuietPeriod(), longestPause.plus(settings.quietPeriod()));
    }

    /** Returns how long a run must be quiet to show that the operator has nothing left to do. */
    Duration observationPeriod() {
        return Durations.max(settings.timeout(), longQuietPeriod());
    }

    /** Returns how long the operator may take for its next write. */
    Duration timeout() {
        return settings.timeout().plus(requeue);
    }

    /**
     * Returns the evidence after one more run.
     *
     * @param check the ID of the check or property that needed it
     */
    public Evidence with(RunPlan plan, RunResult run, String check) {
        var next = new Evidence(this);
        next.runs++;
        next.requests.addAll(run.trace().requests());
        if (!(run.scenario().step() instanceof Step.DeleteNamespaces)) { // which hold RoleBindings
            run.trace()
                    .denials()
                    .forEach((permission, message) ->
                            next.denials.putIfAbsent(
                                    permission, new Denial(permission, message, check)));
        }
        if (plan.variation().hasNamesOf(variation)) {
            next.add(plan.key(), run, check);
        }
        return next;
    }

    private void add(RunPlan.Key plan, RunResult run, String check) {
        var injection = plan.injection();
        if (!run.scenario().equals(plan.scenario())) {
            addWithoutFault(run, false, check);
            if (diverged.merge(plan, 1, Integer::sum) >= ATTEMPTS) {
                add(
                        plan,
                        run.blocking(
                                plan.scenario(),
                                "ended differently in each of %d runs".formatted(ATTEMPTS)),
                        check);
            }
        } else if (plan.purpose() == RunPlan.Purpose.AWAIT_REQUEUE) {
            addAfterRequeueDelay(plan, run);
        } else if (plan.purpose() == RunPlan.Purpose.AWAIT_COMPLETION) {
            addCompletion(run);
        } else if (injection == null) {
            addWithoutFault(run, plan.purpose() == RunPlan.Purpose.OBSERVE, check);
        } else {
            addInjected(injection, run);
            if (run.fault() == null) {
                addWithoutFault(run, false, check);
            }
        }
    }

    private void addInjected(Injection injection, RunResult run) {
        var known = injections.get(injection);
        if (known != null) {
            injections.put(
                    injection,
                    new Injected(Reference.appended(known.runs, run), known.controlRuns));
        } else if (run.fault() != null && run.ending() == RunResult.Ending.EXPECTED) {
            injections.put(injection, Injected.SURVIVED);
        } else {
            injections.put(
                    injection,
                    new Injected(
                            List.of(run),
                            references
                                    .getOrDefault(injection.control(), Reference.EMPTY)
                                    .attempts()));
        }
    }

    /** A run that ends well after all replaces those that gave up too early. */
    private void addAfterRequeueDelay(RunPlan.Key plan, RunResult run) {
        var injection = plan.injection();
        if (run.failure() != null || (injection != null && run.fault() == null)) {
            inconclusiveWaits.add(plan);
            return;
        }
        if (run.ending() != RunResult.Ending.EXPECTED) {
            withoutRequeue.put(run.scenario().name(), run);
            return;
        }
        requeue = Durations.max(requeue, run.trace().longestPause());
        if (injection == null) {
            references.put(
                    run.scenario(),
                    references
                            .getOrDefault(run.scenario(), Reference.EMPTY)
                            .withoutRuns()
                            .with(run, true, false));
        } else {
            injections.put(injection, Injected.SURVIVED);
        }
    }

    /** The run has ended with the work, so the operator is then observed again, and for longer. */
    private void addCompletion(RunResult run) {
        awaitedCompletions.add(run.scenario());
        var pause = run.trace().longestPause();
        if (run.failure() == null
                && (run.ending() == RunResult.Ending.EXPECTED
                        || pause.compareTo(settings.timeout()) > 0)) {
            requeue = Durations.max(requeue, pause);
            longestPause = Durations.max(longestPause, pause);
            references.put(run.scenario(), Reference.EMPTY.with(run, false, false));
        }
    }

    private void addWithoutFault(RunResult run, boolean observing, String check) {
        var known = references.getOrDefault(run.scenario(), Reference.EMPTY);
        var earlier = known.runs().isEmpty() ? null : known.first().failure();
        var failure = run.failure();
        if (failure != null && !known.runs().isEmpty()) {
            if (earlier == null) {
                addUnstableFailure(run, failure, check);
            }
            references.put(run.scenario(), known.withFailedAttempt(observing));
            return;
        }
        if (earlier != null) {
            addUnstableFailure(known.first(), earlier, check);
            known = known.withoutRuns();
        }
        if (observing) {
            longestPause = Durations.max(longestPause, run.trace().longestPause());
        }
        if (!known.runs().isEmpty()) {
            learnHashes(known.first(), run);
        }
        // The first observation overrules the runs that did not wait.
        boolean deviates =
                !known.runs().isEmpty()
                        && !(observing && known.observed().isEmpty())
                        && known.accepted().stream()
                                .noneMatch(each ->
                                        variation.differences(each.state(), run.state()).isEmpty());
        var now = known.with(run, observing || run.ending() != RunResult.Ending.EXPECTED, deviates);
        references.put(run.scenario(), now);
        if (now.unexplained() && now.canBeExplained()) {
            references.put(run.scenario(), now.explained());
            explain(now, check);
        }
    }

    private void addUnstableFailure(RunResult run, RunFailure failure, String check) {
        if (failure.reason() != RunFailure.Reason.DIVERGES) { // the earlier step has its own
            instabilities.add(new Instability(new Problem(run, List.of()), check));
        }
    }

    /** Generated passwords and checksums of them are so common that two runs suffice. */
    private void learnHashes(RunResult one, RunResult other) {
        for (var difference : variation.differences(one.state(), other.state())) {
            if (difference instanceof Difference.Field field && field.isOfHashes()) {
                variation = variation.ignoring(field);
            }
        }
    }

    /** Sorts the differences among the observed runs into incidental and significant ones. */
    private void explain(Reference reference, String check) {
        var first = reference.first().state();
        var named = variation.withNamesOf(first, reference.observed().getLast().state());
        if (!named.hasNamesOf(variation)) { // all states so far have the random parts
            variation = named;
            references.clear();
            injections.values().removeIf(each -> !each.runs.isEmpty());
            return;
        }
        var states = reference.runs().stream().map(RunResult::state).toList();
        var known = unstableSymptoms();
        for (var run : reference.observed()) {
            var significant = new ArrayList<Difference>();
            for (var difference : variation.differences(first, run.state())) {
                if (difference instanceof Difference.Field field
                        && Variation.isIncidental(field, states)) {
                    variation = variation.ignoring(field);
                } else if (known.add(difference.location())) {
                    significant.add(difference);
                }
            }
            if (!significant.isEmpty()) {
                instabilities.add(new Instability(new Problem(run, significant), check));
            }
        }
    }

    Set<String> unstableSymptoms() {
        return instabilities.stream()
                .flatMap(each -> each.problem.symptoms().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
