package dev.kaptan.robustness.run;

import dev.kaptan.robustness.check.HistoryChecker;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchSession.EventFilter;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.nemesis.Fault;
import dev.kaptan.robustness.nemesis.FaultInjector;
import dev.kaptan.robustness.nemesis.FaultPlan;
import dev.kaptan.robustness.traffic.HistoryRecorder;
import dev.kaptan.robustness.traffic.ResumingWatcher;
import dev.kaptan.robustness.traffic.TrafficClient;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One test round: sends traffic while injecting faults, waits for recovery, then checks the
 * recorded history.
 */
final class RobustnessRound {

    /** The time allowed for recovery, including slow JVM starts on a busy host. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final KeySpan TRAFFIC = KeySpan.prefix("k");

    private final ProcessCluster cluster;
    private final LoadProfile load;
    private final HistoryRecorder recorder;
    private final String name;
    private final SplittableRandom random;
    private final AtomicBoolean stop = new AtomicBoolean();
    private final List<Fault> injected = new ArrayList<>();
    private final List<String> stuck = new ArrayList<>();

    RobustnessRound(
            ProcessCluster cluster,
            LoadProfile load,
            HistoryRecorder recorder,
            String name,
            long seed) {
        this.cluster = cluster;
        this.load = load;
        this.recorder = recorder;
        this.name = name;
        this.random = new SplittableRandom(seed);
    }

    RoundResult run(
            ModelState before,
            List<RecordedCall> pending,
            Set<Fault> faults,
            Consumer<String> report)
            throws IOException, InterruptedException {
        var plan = FaultPlan.random(random.split(), faults, cluster.members().size(), load.time());
        var watchers = watchers(before.revision() + 1);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                watchers.forEach(threads::submit);
                // Wait until every member accepts a write before injecting faults.
                awaitWritable("begun");
                runTrafficAndFaults(threads, plan, report);
                if (stuck.isEmpty()) {
                    awaitWritable("healed");
                }
                if (stuck.isEmpty()) {
                    awaitConvergence();
                }
                // Stop the watchers last: leases may expire at any time, and their events must be
                // recorded.
                if (stuck.isEmpty()) {
                    drain(watchers);
                }
            } finally {
                stop.set(true);
                watchers.forEach(ResumingWatcher::abandon);
            }
        }
        var history =
                new OperationHistory(
                        before,
                        recorder.newestRevision(),
                        pending,
                        recorder.calls(),
                        recorder.watches());
        return new RoundResult(history, HistoryChecker.check(history), injected, stuck);
    }

    private void runTrafficAndFaults(
            ExecutorService threads, FaultPlan plan, Consumer<String> report)
            throws IOException, InterruptedException {
        var traffic = new ArrayList<java.util.concurrent.Future<?>>();
        for (int i = 0; i < load.clients(); i++) {
            traffic.add(threads.submit(client(i)));
        }
        long end = System.nanoTime() + load.time().toNanos();
        var faultInjector = new FaultInjector(cluster, recorder, report);
        var problem = faultInjector.run(plan, () -> System.nanoTime() > end);
        injected.addAll(faultInjector.injected());
        if (problem != null) {
            stuck.add(problem);
        }
        while (System.nanoTime() < end) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        stop.set(true);
        for (var each : traffic) {
            TaskAwaiter.await(each);
        }
    }

    private TrafficClient client(int number) {
        return new TrafficClient(
                number,
                name + "/" + number + "/",
                cluster.members(),
                recorder,
                random.split(),
                load.pause(),
                stop::get);
    }

    /**
     * Creates one watcher of all keys per member, and others that filter, reconnect and switch
     * members.
     */
    private List<ResumingWatcher> watchers(long next) {
        var watchers = new ArrayList<ResumingWatcher>();
        for (var member : cluster.members()) {
            var sight = new ResumingWatcher.WatchBehavior(EventFilter.NONE, true, false);
            watchers.add(
                    watcher("witness-" + member.name(), KeySpan.ALL, sight, List.of(member), next));
        }
        for (int i = 0; i < load.watchers(); i++) {
            var filter = EventFilter.values()[random.nextInt(EventFilter.values().length)];
            var span =
                    random.nextBoolean() ? TRAFFIC : KeySpan.prefix("k" + random.nextInt(4) + "/");
            var sight = new ResumingWatcher.WatchBehavior(filter, random.nextBoolean(), true);
            watchers.add(watcher("watcher" + i, span, sight, cluster.members(), next));
        }
        return watchers;
    }

    private ResumingWatcher watcher(
            String watcher,
            KeySpan span,
            ResumingWatcher.WatchBehavior sight,
            List<ClusterMember> members,
            long next) {
        return new ResumingWatcher(watcher, span, sight, members, next, recorder, random.split());
    }

    /**
     * Retries a write through each member until it succeeds. Reports the member as stuck on
     * timeout.
     */
    private void awaitWritable(String phase) throws InterruptedException {
        for (var member : cluster.members()) {
            long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
            int attempt = 0;
            while (!write(member, phase + attempt++)) {
                if (member.hasCrashed()) {
                    stuck.add(member.name() + " exited unexpectedly, see its log");
                    return;
                }
                if (System.nanoTime() > deadline) {
                    stuck.add(
                            member.name()
                                    + " accepts no write "
                                    + RECOVERY_TIMEOUT
                                    + " after healing");
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(300);
            }
        }
    }

    private boolean write(ClusterMember member, String attempt) {
        var value = "%s/settled/%s/%s".formatted(name, member.name(), attempt);
        var put = new ModelRequest.Put("settled/" + member.name(), value, 0, true);
        return call(member, put) instanceof CallOutcome.Succeeded;
    }

    private void drain(List<ResumingWatcher> watchers) throws InterruptedException {
        long goal = recorder.newestRevision();
        watchers.forEach(watcher -> watcher.finishAt(goal));
        long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        while (!watchers.stream().allMatch(ResumingWatcher::isComplete)) {
            if (System.nanoTime() > deadline) {
                watchers.stream()
                        .filter(watcher -> !watcher.isComplete())
                        .forEach(watcher ->
                                stuck.add(watcher.name() + " did not receive revision " + goal));
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Waits until each member has applied every revision locally. */
    private void awaitConvergence() throws InterruptedException {
        long goal = recorder.newestRevision();
        for (var member : cluster.members()) {
            long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
            while (!hasApplied(member, goal)) {
                if (System.nanoTime() > deadline) {
                    stuck.add(member.name() + " did not apply revision " + goal);
                    break;
                }
                TimeUnit.MILLISECONDS.sleep(200);
            }
        }
    }

    private boolean hasApplied(ClusterMember member, long goal) {
        return call(member, ModelRequest.Get.serializable(KeySpan.ALL))
                        instanceof CallOutcome.Succeeded(long revision, var response)
                && revision >= goal;
    }

    private CallOutcome call(ClusterMember member, ModelRequest request) {
        try (var client = new MemberClient(member.port())) {
            return recorder.call("settle", member.name(), client, request, CALL_TIMEOUT);
        }
    }
}
