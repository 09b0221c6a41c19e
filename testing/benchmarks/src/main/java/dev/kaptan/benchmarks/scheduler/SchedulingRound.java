package dev.kaptan.benchmarks.scheduler;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.loop.ApiExecutor;
import dev.kaptan.scheduler.loop.Scheduler;
import dev.kaptan.scheduler.loop.SchedulerApiWriters;
import dev.kaptan.scheduler.loop.SchedulerMetrics;
import dev.kaptan.scheduler.loop.SchedulingReporter;
import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedLabelSelector;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.PodSchedulingState;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** One benchmark round that schedules a number of Pods. */
final class SchedulingRound {

    private static final int OWNERS = 20;

    /** The label that is set to "yes" on Pods with anti-affinity. */
    private static final String ANTI_AFFINITY_LABEL = "apart";

    private static final SchedulingConstraints ANTI_AFFINITY_RULES =
            new SchedulingConstraints(
                    Map.of(),
                    null,
                    List.of(),
                    List.of(),
                    new PodAffinityTerms(
                            List.of(),
                            List.of(
                                    new AffinityTerm(
                                            new ParsedLabelSelector(
                                                    List.of(
                                                            new SelectorRequirement(
                                                                    ANTI_AFFINITY_LABEL,
                                                                    SelectorRequirement.Operator.IN,
                                                                    Set.of("yes")))),
                                            Set.of("default"),
                                            ParsedLabelSelector.NOTHING,
                                            "kubernetes.io/hostname")),
                            List.of(),
                            List.of()));

    private final SchedulingWorkload workload;
    private final Map<String, CachedPod> pods = new ConcurrentHashMap<>();
    private final CountDownLatch bound;
    private final Scheduler scheduler;

    SchedulingRound(SchedulingWorkload workload, int seed) {
        this.workload = workload;
        this.bound = new CountDownLatch(workload.pods());
        for (int i = 0; i < workload.pods(); i++) {
            CachedPod pod = pod(i);
            this.pods.put(pod.uid(), pod);
        }
        this.scheduler =
                new Scheduler(
                        "default-scheduler",
                        new SchedulingAlgorithm(
                                StandardPlugins.filters(),
                                StandardPlugins.scores(),
                                NodeSampling.ADAPTIVE,
                                new SplittableRandom(seed)),
                        new Preemption(
                                StandardPlugins.filters(),
                                DisruptionBudgetLookup.NONE,
                                new SplittableRandom(seed)),
                        new SchedulerApiWriters(
                                this::confirm, (victim, preemptor) -> {}, new ErrorOnlyReporter()),
                        new ApiExecutor(Executors.newVirtualThreadPerTaskExecutor(), 32),
                        new SchedulerMetrics(
                                new SimpleMeterRegistry(),
                                InstantSource.system(),
                                "default-scheduler"),
                        InstantSource.system());
    }

    double podsPerSecond() throws InterruptedException {
        for (int i = 0; i < workload.nodes(); i++) {
            scheduler.eventHandlers().nodeUpdated(node(i, 0));
        }
        pods.values().forEach(scheduler.eventHandlers()::podUpdated);
        Thread heartbeats = Thread.ofPlatform().daemon().start(this::sendHeartbeats);
        long start = System.nanoTime();
        Thread loop = Thread.ofPlatform().daemon().start(scheduler::run);
        bound.await();
        double seconds = (System.nanoTime() - start) / 1e9;
        loop.interrupt();
        heartbeats.interrupt();
        loop.join();
        return pods.size() / seconds;
    }

    /** Simulates the informer event that follows a successful binding. */
    private boolean confirm(PodInfo name, String nodeName) {
        CachedPod pod = Objects.requireNonNull(pods.get(name.uid()));
        scheduler.eventHandlers().podUpdated(pod.boundTo(nodeName));
        bound.countDown();
        return true;
    }

    private void sendHeartbeats() {
        for (int i = 0; workload.heartbeats() > 0; i++) {
            scheduler.eventHandlers().nodeUpdated(node(i % workload.nodes(), i % 2));
            try {
                TimeUnit.NANOSECONDS.sleep(1_000_000_000L / workload.heartbeats());
            } catch (InterruptedException over) {
                return;
            }
        }
    }

    /**
     * Returns a Node with kwok's capacity: 32 cores, 256 GiB, 110 Pods. {@code generation} is set
     * as a label, so that the scheduler cannot ignore a Node update.
     */
    private NodeDescription node(int number, int generation) {
        String name = "node-" + number;
        return new NodeDescription(
                name,
                Map.of(
                        "kubernetes.io/hostname",
                        name,
                        "generation",
                        Integer.toString(generation),
                        "topology.kubernetes.io/zone",
                        "zone-" + number % workload.zones()),
                List.of(),
                false,
                NodeDescription.Readiness.READY,
                new ComputeResourceAmounts(32_000, 256L << 30, 100L << 30, Map.of()),
                110,
                Map.of());
    }

    private CachedPod pod(int number) {
        boolean apart = workload.hasAntiAffinity(number);
        var requests = new ComputeResourceAmounts(100, 500L << 20, 0, Map.of());
        return new CachedPod(
                new PodId("default", "pod-" + number, "uid-" + number),
                Map.of("app", "app-" + number % OWNERS, ANTI_AFFINITY_LABEL, apart ? "yes" : "no"),
                "owner-" + number % OWNERS,
                0,
                true,
                "default-scheduler",
                new PodResourceDemand(requests, 100, 500L << 20, List.of(), List.of("nginx:1.27")),
                apart ? ANTI_AFFINITY_RULES : SchedulingConstraints.NONE,
                PodSchedulingState.NEW);
    }

    private static final class ErrorOnlyReporter implements SchedulingReporter {

        @Override
        public void scheduled(CachedPod pod, String nodeName) {}

        @Override
        public void unschedulable(CachedPod pod, String message, @Nullable String node) {
            System.err.println(pod.id() + ": " + message);
        }

        @Override
        public void failed(CachedPod pod, String message) {
            System.err.println(pod.id() + ": " + message);
        }
    }
}
