package dev.kaptan.exploration.run;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.fault.WriteFaultInjector;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.state.FinalStateReader;
import dev.kaptan.observation.state.GeneratedNames;
import dev.kaptan.observation.state.Variation;
import dev.kaptan.observation.timeline.NewWrites;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.observation.timeline.TimelineEntry;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** An operator on a cluster, from its start until the cluster has settled after the last step. */
public final class SupervisedRun implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** A state is read once the writes pause for this long. */
    private static final Duration READ_DELAY = Duration.ofMillis(15);

    /** A step ends after this many timeouts, even if the operator keeps making progress. */
    private static final int MAX_TIMEOUTS = 12;

    private static final int MAX_REPEATED_WRITES = 5;

    private final Testbed testbed;
    private final Timeline timeline;
    private final RunSettings settings;
    private final Variation variation;
    private final WriteFaultInjector faults;
    private final OperatorSupervisor operator;
    private final FinalStateReader states;
    private final CountDownLatch lastActionDone = new CountDownLatch(1);
    private volatile @Nullable RunFailure interferenceFailure;
    private long lastStepPosition;
    private FinalState state = FinalState.EMPTY;

    SupervisedRun(
            Testbed testbed,
            RunSettings settings,
            Variation variation,
            @Nullable Injection injection) {
        this.testbed = testbed;
        this.settings = settings;
        this.variation = variation;
        var cluster = testbed.cluster();
        timeline = cluster.timeline();
        var names = new GeneratedNames(timeline, variation);
        states = new FinalStateReader(cluster.store(), timeline, names, settings.ignoredFields());
        faults =
                new WriteFaultInjector(
                        cluster,
                        names,
                        new FaultEffects(injection),
                        injection == null ? null : injection.fault(),
                        settings.quietPeriod());
        operator = new OperatorSupervisor(testbed, faults);
    }

    private final class FaultEffects implements WriteFaultInjector.Effects {

        private final @Nullable Injection injection;

        FaultEffects(@Nullable Injection injection) {
            this.injection = injection;
        }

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
                Objects.requireNonNull(injection).control().action().perform(SupervisedRun.this);
            } catch (RunFailure | ApiException thrown) {
                interferenceFailure = RunFailure.of(thrown);
            }
        }
    }

    void startOperator() {
        operator.start();
    }

    /** Kills the operator, and starts it again. */
    public void restartOperator() {
        timeline.note("kaptan", "restarts the operator");
        operator.restart();
    }

    /** Runs the user's own test. */
    public void test() throws InterruptedException {
        try {
            testbed.test(operator::requireHealthy);
        } catch (InterruptedException e) {
            throw e;
        } catch (Throwable thrown) {
            throw RunFailure.ofTest(thrown);
        }
    }

    public UserClient user() {
        return new UserClient(testbed.cluster());
    }

    /** Returns the state in which the previous step ended. */
    public FinalState state() {
        return state;
    }

    boolean faultInjected() {
        return faults.hasInjected();
    }

    /** Performs the step whose writes are listed, and may get the fault. */
    void performLast(Scenario.Action action) throws InterruptedException {
        lastStepPosition = timeline.position();
        faults.arm();
        try {
            action.perform(this);
        } finally {
            lastActionDone.countDown();
        }
    }

    /**
     * Waits until the state meets a goal and nothing has happened for a period, or until the
     * operator has made no progress for the timeout.
     *
     * @throws RunFailure if the state still changes then
     */
    FinalState settle(Goal goal, Duration period) throws InterruptedException {
        operator.awaitStart();
        var changes = new Changes(goal);
        var unchangedPeriod = Collections.max(List.of(period, settings.longQuietPeriod()));
        while (true) {
            operator.requireHealthy();
            if (interferenceFailure != null) {
                throw interferenceFailure;
            }
            boolean current = changes.update();
            // An operator that polls, or rewrites timestamps, delays the end but does not prevent
            // it.
            boolean finished =
                    (current && isSilent(period))
                            || (hasPassed(unchangedPeriod, changes.changedAt)
                                    && (goal != Goal.NONE
                                            || !(operator.isBusy() || faults.isRequestInFlight())));
            if (changes.met && finished && testbed.cluster().busy().isEmpty()) {
                return state;
            }
            if (hasPassed(
                            settings.timeout().plus(changes.met ? unchangedPeriod : Duration.ZERO),
                            changes.progressAt)
                    || hasPassed(
                            settings.timeout().multipliedBy(MAX_TIMEOUTS).plus(unchangedPeriod),
                            changes.startedAt)) {
                if (hasPassed(
                        Collections.min(
                                List.of(
                                        settings.longQuietPeriod(),
                                        settings.timeout().dividedBy(2))),
                        changes.changedAt)) {
                    return state;
                }
                throw neverSettles(changes.from);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Follows the state while a step settles. Times are those of {@link System#nanoTime}. */
    private final class Changes {

        private final Goal goal;
        private final NewWrites newWrites = new NewWrites();
        private final long from = timeline.position();
        private final long startedAt = System.nanoTime();
        private long changedAt = startedAt;

        /** The time of the last write that did not repeat an earlier one. */
        private long progressAt = startedAt;

        private long readAt = startedAt;
        private long readPosition = -1;
        private boolean met;

        Changes(Goal goal) {
            this.goal = goal;
        }

        /** Returns whether the state is up to date, and no fault is in effect. */
        boolean update() {
            long position = timeline.position();
            if (position != readPosition
                    && (timeline.quietFor().compareTo(READ_DELAY) >= 0
                            || hasPassed(settings.quietPeriod(), readAt))) {
                read();
                readPosition = position;
            }
            if (!operator.isRunning() || faults.isCacheStale()) {
                changedAt = System.nanoTime();
                progressAt = changedAt;
                return false;
            }
            return timeline.position() == readPosition;
        }

        private void read() {
            var before = state;
            state = states.read();
            met = goal.unmetBy(state).isEmpty();
            boolean changed = !variation.differences(before, state).isEmpty();
            boolean novel =
                    !newWrites.among(timeline.since(Math.max(from, readPosition))).isEmpty();
            readAt = System.nanoTime();
            changedAt = changed ? readAt : changedAt;
            progressAt = novel ? readAt : progressAt;
        }
    }

    private static boolean hasPassed(Duration period, long sinceNanos) {
        return System.nanoTime() - sinceNanos >= period.toNanos();
    }

    private boolean isSilent(Duration period) {
        return timeline.quietFor().compareTo(period) >= 0
                && !faults.isOperatorActive(period)
                // A sample of the CPU time takes longer than the pause between two steps.
                && (period.compareTo(settings.quietPeriod()) < 0 || !operator.isBusy());
    }

    private RunFailure neverSettles(long from) {
        var repeated =
                timeline.since(from).stream()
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
                "%s within %d ms:%s".formatted(problem, settings.timeout().toMillis(), repeated));
    }

    /** Returns the result of the run so far, as one of a scenario. */
    RunResult result(
            Scenario scenario,
            @Nullable Fault fault,
            @Nullable RunFailure failure,
            boolean failed) {
        var injected = faults.hasInjected() ? fault : null;
        return new RunResult(
                scenario,
                injected,
                state,
                failure,
                faults.points(),
                timeline.since(0),
                timeline.since(lastStepPosition),
                testbed.diagnostics(injected, failed));
    }

    @Override
    public void close() {
        operator.close();
    }
}
