package dev.kaptan.exploration.run;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.fault.WriteFaultInjector;
import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.RunResult.Ending;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.judge.RunTrace;
import dev.kaptan.exploration.judge.Scenario;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.cluster.Poller;
import dev.kaptan.observation.cluster.UserClient;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.settling.Sample;
import dev.kaptan.observation.settling.Sample.Signal;
import dev.kaptan.observation.settling.Settling;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** One planned run, from the operator's start until the cluster has settled after the last step. */
final class SupervisedRun implements AutoCloseable {

    /** The longest time for which events are withheld, in quiet periods. */
    private static final int MAX_STALE_PERIODS = 20;

    private static final int MAX_REPEATED_WRITES = 5;

    private final Testbed testbed;
    private final RunPlan plan;
    private final RunSettings settings;
    private final InstantSource clock;
    private final Timeline timeline;
    private final FinalStateReader states;
    private final WriteFaultInjector faults;
    private final OperatorSupervisor operator;
    private final StepPerformer steps;
    private final PermissionRecorder permissions;
    private final CountDownLatch lastActionDone = new CountDownLatch(1);
    private volatile @Nullable RunFailure interferenceFailure;
    private volatile @Nullable Thread catchingUp;
    private volatile FinalState state = FinalState.EMPTY;
    private long readPosition;
    private long lastStepPosition;

    SupervisedRun(Testbed testbed, RunPlan plan, RunSettings settings, InstantSource clock) {
        this.testbed = testbed;
        this.plan = plan;
        this.settings = settings;
        this.clock = clock;
        timeline = testbed.cluster().timeline();
        states = new FinalStateReader(plan.variation(), settings.ignoredFields());
        faults =
                new WriteFaultInjector(
                        testbed.cluster(), plan.variation(), new FaultEffects(), plannedFault());
        operator = new OperatorSupervisor(testbed, faults);
        steps = new StepPerformer(testbed, operator);
        permissions = new PermissionRecorder(testbed);
    }

    private @Nullable Fault plannedFault() {
        var injection = plan.key().injection();
        return injection == null ? null : injection.fault();
    }

    private final class FaultEffects implements WriteFaultInjector.Effects {
        @Override
        public ApiException restartOperator() {
            operator.restart();
            return OperatorSupervisor.killedError();
        }

        /** The user finishes one action before the next. */
        @Override
        public void interfere() throws InterruptedException {
            lastActionDone.await(settings.timeout().toNanos(), TimeUnit.NANOSECONDS);
            try {
                steps.perform(
                        Objects.requireNonNull(plan.key().injection()).control().step(), state);
            } catch (RunFailure failure) {
                interferenceFailure = failure;
            }
        }

        @Override
        public void expectRequest() {
            operator.expectRequest();
        }

        /** The fault may occur while the user's test blocks the run's thread. */
        @Override
        public void whenAtRest(Runnable action) {
            catchingUp =
                    BlockingIoThreads.builder()
                            .name("kaptan-stale-cache")
                            .start(() -> {
                                try {
                                    awaitRest();
                                    action.run();
                                } catch (InterruptedException closing) {
                                    Thread.currentThread().interrupt();
                                }
                            });
        }
    }

    /**
     * An operator that has just started pauses before its first sync, for its caches or a Lease.
     */
    private void awaitRest() throws InterruptedException {
        var quiet =
                Fault.OLDER_STATE.equals(plannedFault())
                        ? settings.longQuietPeriod()
                        : settings.quietPeriod();
        operator.awaitStart();
        var poller = new Poller(clock);
        var longest = settings.quietPeriod().multipliedBy(MAX_STALE_PERIODS);
        var settling =
                Settling.since(poller.instant(), new Settling.Limits(quiet, longest, longest));
        var end = poller.instant().plus(longest);
        var activity = operator.activity();
        while (settling.status() == Settling.Status.WAITING && poller.instant().isBefore(end)) {
            poller.await();
            settling =
                    after(
                            settling,
                            new Sample(poller.instant(), List.of(), signals(activity)),
                            timeline.position());
        }
    }

    private Set<Signal> signals(BooleanSupplier activity) {
        var signals = EnumSet.noneOf(Signal.class);
        if (activity.getAsBoolean()) {
            signals.add(Signal.CLIENT_REQUESTS);
        }
        if (operator.isBusy()) {
            signals.add(Signal.CLIENT_COMPUTES);
        }
        return signals;
    }

    /**
     * Asks the components only if nothing else keeps the wait going, since that scans all their
     * queues.
     *
     * @param position that of the timeline at the sample
     */
    private Settling after(Settling settling, Sample sample, long position) {
        var next = settling.after(sample);
        if (next.status() != Settling.Status.SETTLED
                || (testbed.cluster().busy().isEmpty() && timeline.position() == position)) {
            return next;
        }
        var signals = EnumSet.of(Signal.COMPONENTS_BUSY);
        signals.addAll(sample.signals());
        return settling.after(new Sample(sample.time(), sample.entries(), signals));
    }

    /** Takes all steps, unless an earlier one does not end as in other runs. */
    RunResult perform() throws InterruptedException {
        var scenario = plan.key().scenario();
        var current = scenario;
        try {
            var revisions = new ArrayList<>(List.of(0L, 0L));
            for (int i = 0; i < plan.earlier().size(); i++) {
                current = scenario.prefixes().get(i);
                lastStepPosition = timeline.position();
                steps.perform(current.step(), state);
                revisions.add(revisionAfterUser());
                if (!settle(plan.earlier().get(i), false)) {
                    return result(current, null, Ending.UNEXPECTED);
                }
            }
            current = scenario;
            return performLast(revisions.get(revisions.size() - 2));
        } catch (RunFailure failure) {
            return result(current, failure, Ending.UNEXPECTED);
        }
    }

    /** Returns the revision of the user's last write in the current step, or 0. */
    private long revisionAfterUser() {
        return timeline.since(lastStepPosition).stream()
                .mapToLong(each ->
                        each instanceof TimelineEntry.Write write
                                        && write.client().equals(UserClient.NAME)
                                ? write.revision()
                                : 0)
                .max()
                .orElse(0);
    }

    private RunResult performLast(long olderRevision) throws InterruptedException {
        var scenario = plan.key().scenario();
        lastStepPosition = timeline.position();
        faults.arm(olderRevision);
        try {
            steps.perform(scenario.step(), state);
        } finally {
            lastActionDone.countDown();
        }
        var wait =
                plannedFault() == null
                        ? plan.last()
                        : new RunPlan.Wait(
                                now ->
                                        (faults.hasInjected()
                                                        ? plan.afterFault()
                                                        : plan.last().goal())
                                                .unmetBy(now),
                                plan.last().limits());
        if (settle(wait, true)) {
            return result(scenario, null, Ending.EXPECTED);
        }
        var result = result(scenario, null, Ending.UNEXPECTED);
        return plan.key().purpose().triesRestart() ? result.with(tryRestart(wait.goal())) : result;
    }

    private Ending tryRestart(Goal goal) throws InterruptedException {
        var period = settings.longQuietPeriod();
        try {
            steps.perform(new Step.Restart(), state);
            return settle(
                            new RunPlan.Wait(
                                    goal,
                                    new Settling.Limits(
                                            settings.quietPeriod(),
                                            period,
                                            period.multipliedBy(2))),
                            true)
                    ? Ending.REPAIRED_BY_RESTART
                    : Ending.UNREPAIRED;
        } catch (RunFailure inconclusive) {
            return Ending.UNEXPECTED;
        }
    }

    /**
     * Waits until the cluster has settled, or has made no progress for the timeout.
     *
     * @param last false if the operator may still compute once the state is the expected one
     * @return whether the state meets the goal
     * @throws RunFailure if the operator fails, or the state still changes at the timeout
     */
    private boolean settle(RunPlan.Wait wait, boolean last) throws InterruptedException {
        operator.awaitStart();
        var poller = new Poller(clock);
        var settling = Settling.since(poller.instant(), wait.limits());
        var activity = operator.activity();
        boolean met = wait.goal().unmetBy(state).isEmpty();
        while (settling.status() == Settling.Status.WAITING) {
            poller.await();
            operator.requireHealthy();
            if (interferenceFailure != null) {
                throw interferenceFailure;
            }
            var time = poller.instant();
            var signals = signals(activity);
            var withholding = catchingUp;
            if (!operator.isRunning() || (withholding != null && withholding.isAlive())) {
                signals.add(Signal.SUSPENDED);
            }
            var entries = timeline.since(readPosition);
            if (!entries.isEmpty()) {
                var before = state;
                readPosition += entries.size();
                state = states.add(entries).read();
                met = wait.goal().unmetBy(state).isEmpty();
                if (!plan.variation().differences(before, state).isEmpty()) {
                    signals.add(Signal.STATE_CHANGED);
                }
            }
            if (!wait.goal().equals(Goal.NONE)) {
                signals.add(met ? Signal.GOAL_MET : Signal.GOAL_UNMET);
            }
            if (met && !last) {
                signals.remove(Signal.CLIENT_COMPUTES);
            }
            settling =
                    after(settling, new Sample(time, withoutSetup(entries), signals), readPosition);
        }
        if (settling.status() == Settling.Status.RESTLESS) {
            throw neverSettles(wait.limits().timeout());
        }
        return met;
    }

    /** The summary of a large CRD would take longer than a run. */
    private static List<TimelineEntry> withoutSetup(List<TimelineEntry> entries) {
        return entries.stream()
                .filter(each -> !each.client().equals(ClusterGateway.SETUP))
                .toList();
    }

    private RunFailure neverSettles(Duration timeout) {
        var repeated =
                timeline.since(lastStepPosition).stream()
                        .collect(
                                Collectors.groupingBy(
                                        TimelineEntry::summary, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .filter(each -> each.getValue() > 1)
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MAX_REPEATED_WRITES)
                        .map(each -> "\n  " + each.getValue() + " times " + each.getKey())
                        .collect(Collectors.joining());
        var problem =
                operator.isRunning()
                        ? "The operator does not settle"
                        : "The operator has not restarted";
        return new RunFailure(
                RunFailure.Reason.NEVER_SETTLES,
                "%s within %s:%s".formatted(problem, GoDuration.format(timeout), repeated));
    }

    private RunResult result(Scenario scenario, @Nullable RunFailure failure, Ending ending) {
        var injected = faults.hasInjected() ? plannedFault() : null;
        var trace =
                new RunTrace(
                        timeline.since(0),
                        timeline.since(lastStepPosition),
                        faults.points(),
                        steps.acceptedEdits(),
                        permissions.requests(),
                        permissions.denials(),
                        testbed.diagnostics(plan.key(), ending != Ending.EXPECTED));
        return new RunResult(scenario, injected, state, failure, ending, trace);
    }

    @Override
    public void close() {
        var withholding = catchingUp;
        if (withholding != null) {
            withholding.interrupt();
        }
        operator.close();
    }
}
