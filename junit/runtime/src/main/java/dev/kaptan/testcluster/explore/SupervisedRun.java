package dev.kaptan.testcluster.explore;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.gateway.Caller;
import dev.kaptan.exploration.gateway.ClusterGateway;
import dev.kaptan.exploration.timeline.ObjectFields;
import dev.kaptan.exploration.timeline.RecordingStore;
import dev.kaptan.exploration.timeline.Timeline;
import dev.kaptan.exploration.timeline.TimelineEntry;
import dev.kaptan.junit.internal.FinalState;
import dev.kaptan.junit.internal.InjectionPoint;
import dev.kaptan.junit.internal.OperatorRun;
import dev.kaptan.junit.internal.RunSettings;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An operator on a cluster, from its start until the cluster has settled. */
public final class SupervisedRun implements OperatorRun {

    /** Without an expected state, only a long silence shows that the operator has finished. */
    private static final int LONG_QUIET_PERIODS = 5;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final int MAX_REPEATED_WRITES = 5;

    private final Timeline timeline;
    private final BooleanSupplier clusterIdle;
    private final RunSettings settings;
    private final WriteFaultInjector faults;
    private final OperatorProcess operator;
    private final FinalStateReader states;

    /**
     * The parts of a cluster that a run uses.
     *
     * @param urls returns the URL at which a client is the given caller
     */
    public record Cluster(
            ClusterGateway gateway,
            RecordingStore store,
            Timeline timeline,
            BooleanSupplier idle,
            Function<Caller, String> urls) {}

    /** Starts the operator. */
    public SupervisedRun(
            Cluster cluster, Function<String, AutoCloseable> starter, RunSettings settings) {
        this.timeline = cluster.timeline();
        this.clusterIdle = cluster.idle();
        this.settings = settings;
        var names = new GeneratedNames(timeline);
        states = new FinalStateReader(cluster.store(), timeline, names, settings.ignoredFields());
        faults =
                new WriteFaultInjector(cluster.gateway(), timeline, names, this::restart, settings);
        operator =
                new OperatorProcess(
                        url -> start(starter, url),
                        cluster.urls(),
                        faults,
                        cluster.gateway().watches());
        operator.start();
    }

    private AutoCloseable start(Function<String, AutoCloseable> starter, String url) {
        faults.deleteLeases();
        try {
            var handle = starter.apply(url);
            timeline.note(OperatorProcess.CLIENT, "has started");
            return handle;
        } catch (RuntimeException failure) {
            timeline.note(OperatorProcess.CLIENT, String.valueOf(failure.getMessage()));
            // Kubernetes restarts a process that a fault has crashed.
            if (faults.hasInjected() && !operator.wasRestarted()) {
                restart();
            }
            throw failure;
        }
    }

    private void restart() {
        operator.restart();
    }

    @Override
    public FinalState settle(@Nullable FinalState expected) {
        var quietPeriod =
                settings.quietPeriod()
                        .multipliedBy(settings.fault() == null ? LONG_QUIET_PERIODS : 1);
        long from = timeline.position();
        operator.awaitStart();
        long end =
                System.nanoTime()
                        + settings.timeout()
                                .plus(settings.quietPeriod().multipliedBy(LONG_QUIET_PERIODS))
                                .toNanos();
        long compared = -1;
        while (true) {
            boolean quiet = isQuietFor(quietPeriod);
            boolean late = System.nanoTime() - end > 0;
            if (quiet && (late || timeline.position() != compared)) {
                compared = timeline.position();
                var state = states.read();
                if (late || expected == null || state.differencesFrom(expected).isEmpty()) {
                    return state;
                }
            } else if (late) {
                throw neverSettles(from);
            }
            pause();
        }
    }

    /**
     * An operator that only reads, as when it polls, delays the end of a run but does not prevent
     * it.
     */
    private boolean isQuietFor(Duration period) {
        var required =
                faults.isOperatorActive(period)
                        ? settings.quietPeriod().multipliedBy(LONG_QUIET_PERIODS)
                        : period;
        return operator.isRunning()
                && !faults.isCacheStale()
                && timeline.quietFor().compareTo(required) >= 0
                && clusterIdle.getAsBoolean();
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the operator", e);
        }
    }

    private AssertionError neverSettles(long from) {
        var repeated =
                timeline.since(from).stream()
                        .collect(
                                Collectors.groupingBy(
                                        SupervisedRun::summary, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(MAX_REPEATED_WRITES)
                        .map(each -> "\n  " + each.getValue() + " times " + each.getKey())
                        .collect(Collectors.joining());
        var problem =
                operator.isRunning()
                        ? "The operator does not settle"
                        : "The operator has not restarted";
        return new AssertionError(
                "%s within %d ms after the test:%s"
                        .formatted(problem, settings.timeout().toMillis(), repeated));
    }

    private static String summary(TimelineEntry entry) {
        return switch (entry) {
            case TimelineEntry.Note note -> note.client() + ": " + note.text();
            case TimelineEntry.Write write -> {
                var object = write.object();
                var prefix = Json.text(object, "metadata", "generateName");
                var target =
                        prefix.isEmpty()
                                ? ObjectFields.describe(object)
                                : Json.text(object, "kind") + " " + prefix + "*";
                yield write.author().name()
                        + ": "
                        + write.author().verb()
                        + " "
                        + target
                        + (write.before() == null ? "" : " " + write.changes().keySet());
            }
        };
    }

    @Override
    public List<InjectionPoint> injectionPoints() {
        return faults.points();
    }

    @Override
    public boolean faultInjected() {
        return faults.hasInjected();
    }

    @Override
    public void close() {
        operator.close();
    }
}
