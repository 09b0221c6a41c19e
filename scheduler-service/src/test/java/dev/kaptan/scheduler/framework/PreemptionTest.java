package dev.kaptan.scheduler.framework;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.Preemption.Outcome;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.DisruptionBudget;
import dev.kaptan.scheduler.model.ParsedLabelSelector;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

class PreemptionTest {

    private final SchedulerCache cluster = new SchedulerCache();
    private List<DisruptionBudget> budgets = List.of();

    @Test
    void evictsOnlyThePodsThatAreNecessary() {
        cluster.putNode(TestNodes.withCpuAndMemory("n", 1000, 1000));
        place("big", 600, 1, "n");
        place("small", 100, 2, "n");
        place("tiny", 100, 1, "n");
        var evict = (Outcome.Candidate) plan(highPriorityPod(700));
        assertThat(evict.victims()).extracting(CachedPod::uid).containsExactly("uid-big");
    }

    @Test
    void choosesTheNodeWithTheLeastImportantVictims() {
        cluster.putNode(TestNodes.withCpuAndMemory("dear", 1000, 1000));
        cluster.putNode(TestNodes.withCpuAndMemory("cheap", 1000, 1000));
        place("a", 1000, 5, "dear");
        place("b", 500, 1, "cheap");
        place("c", 500, 1, "cheap");
        assertThat(((Outcome.Candidate) plan(highPriorityPod(1000))).nodeName()).isEqualTo("cheap");
    }

    private static ParsedLabelSelector labelled(String app) {
        return new ParsedLabelSelector(
                List.of(
                        new SelectorRequirement(
                                "app", SelectorRequirement.Operator.IN, Set.of(app))));
    }

    /** "db" allows no more disruptions, so the higher-priority Pod without a budget is evicted. */
    @Test
    void violatesNoBudgetIfAnotherVictimExists() {
        budgets = List.of(new DisruptionBudget(labelled("db"), 0, Set.of()));
        cluster.putNode(TestNodes.withCpuAndMemory("n", 1000, 1000));
        place("db", 500, 1, "n");
        place("web", 500, 5, "n");
        assertThat(victims(500)).containsExactly("uid-web");
        cluster.putNode(TestNodes.withCpuAndMemory("m", 1000, 1000));
        place("other", 1000, 9, "m");
        assertThat(victims(1000)).containsExactly("uid-other");
    }

    @Test
    void violatesABudgetAsALastResort() {
        budgets = List.of(new DisruptionBudget(labelled("db"), 0, Set.of()));
        cluster.putNode(TestNodes.withCpuAndMemory("n", 1000, 1000));
        place("db", 1000, 1, "n");
        assertThat(victims(1000)).containsExactly("uid-db");
    }

    @Test
    void evictsNoMoreThanABudgetAllows() {
        var one = new DisruptionBudget(labelled("db"), 1, Set.of());
        budgets = List.of(one, new DisruptionBudget(labelled("db"), 1, Set.of()));
        cluster.putNode(TestNodes.withCpuAndMemory("a", 1000, 1000));
        cluster.putNode(TestNodes.withCpuAndMemory("b", 1000, 1000));
        place("db", 1000, 5, "a");
        place("db", "db-1", 500, 1, "b");
        place("db", "db-2", 500, 1, "b");
        assertThat(victims(1000)).containsExactly("uid-db");
        budgets = List.of(new DisruptionBudget(labelled("db"), 1, Set.of("db-1")));
        assertThat(victims(1000)).containsExactly("uid-db-1", "uid-db-2");
    }

    private List<String> victims(long cpu) {
        return ((Outcome.Candidate) plan(highPriorityPod(cpu)))
                .victims().stream().map(CachedPod::uid).toList();
    }

    @Test
    void neverEvictsAPodOfEqualPriority() {
        cluster.putNode(TestNodes.withCpuAndMemory("n", 1000, 1000));
        cluster.putNode(TestNodes.cordoned("m"));
        place("equal", 1000, 10, "n");
        assertThat(plan(highPriorityPod(500)))
                .isEqualTo(
                        new Outcome.NoCandidate(
                                "preemption: 0/2 nodes are available: 1 No preemption victims found"
                                        + " for incoming pod, 1 Preemption is not helpful for"
                                        + " scheduling."));
    }

    @Test
    void reportsWhatIsInsufficientEvenWithoutTheVictims() {
        cluster.putNode(TestNodes.withCpuAndMemory("n", 1000, 1000));
        place("equal", 600, 10, "n");
        place("lesser", 300, 1, "n");
        assertThat(plan(highPriorityPod(800)))
                .isEqualTo(
                        new Outcome.NoCandidate(
                                "preemption: 0/1 nodes are available: 1 Insufficient cpu."));
    }

    /** Expensive work, such as the device search, is not repeated for each potential victim. */
    @Test
    void preparesAFilterAgainOnlyIfItDependsOnPods() {
        for (var node : List.of("a", "b", "c")) {
            cluster.putNode(TestNodes.withCpuAndMemory(node, 1000, 1000));
            place("first-of-" + node, 500, 1, node);
            place("second-of-" + node, 500, 1, node);
        }
        var vip = highPriorityPod(1000);
        var diagnosis = ((ScheduleResult.Unschedulable) place(vip)).diagnosis();
        var patient = new CountingFilter(false);
        var eager = new CountingFilter(true);
        var filters = new ArrayList<FilterPlugin>(StandardPlugins.filters());
        filters.addAll(List.of(patient, eager));
        var outcome =
                new Preemption(filters, namespace -> budgets, new SplittableRandom(1))
                        .plan(vip, cluster.snapshotFor(vip), diagnosis);
        assertThat(((Outcome.Candidate) outcome).victims()).hasSize(2);
        assertThat(patient.count).hasValue(1);
        assertThat(eager.count).hasValueGreaterThan(2);
    }

    /** Accepts every Node and counts how often it is prepared. */
    private record CountingFilter(boolean dependsOnPods, AtomicInteger count)
            implements FilterPlugin {

        CountingFilter(boolean countsPods) {
            this(countsPods, new AtomicInteger());
        }

        @Override
        public String name() {
            return "Preparations";
        }

        @Override
        public NodePredicate preFilter(PodInfo pod, Snapshot cluster) {
            count.incrementAndGet();
            return node -> FilterResult.FEASIBLE;
        }

        @Override
        public Set<ClusterEvent> requeueOn() {
            return Set.of();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 99, 20261123})
    void afterAnEvictionThePodFitsAndNoVictimCouldHaveStayed(long seed) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 20; i++) {
            cluster.putNode(TestNodes.withCpuAndMemory("n" + i, 1000, 1000));
            for (int j = 0; j < 5; j++) {
                place("p" + i + "-" + j, 50 + random.nextInt(200), random.nextInt(12), "n" + i);
            }
        }
        CachedPod vip = highPriorityPod(100 + random.nextInt(900));
        if (place(vip) instanceof ScheduleResult.Unschedulable
                && plan(vip) instanceof Outcome.Candidate evict) {
            evict.victims().forEach(victim -> cluster.podRemoved(victim.uid()));
            assertThat(place(vip)).isInstanceOf(ScheduleResult.Scheduled.class);
            for (CachedPod victim : evict.victims()) {
                assertThat(victim.priority()).isLessThan(vip.priority());
                cluster.podBound(victim);
                assertThat(place(vip)).isInstanceOf(ScheduleResult.Unschedulable.class);
                cluster.podRemoved(victim.uid());
            }
        }
    }

    private void place(String name, long cpu, int priority, String node) {
        place(name, name, cpu, priority, node);
    }

    private void place(String app, String name, long cpu, int priority, String node) {
        var labelled = TestPods.labels(TestPods.pod(name), Map.of("app", app));
        CachedPod pod = TestPods.priority(TestPods.withRequests(labelled, cpu, 0), priority);
        cluster.podBound(pod.boundTo(node));
    }

    private static CachedPod highPriorityPod(long cpu) {
        return TestPods.priority(TestPods.withRequests(TestPods.pod("vip"), cpu, 0), 10);
    }

    private Outcome plan(CachedPod pod) {
        ClusterSnapshot snapshot = cluster.snapshotFor(pod);
        Diagnosis diagnosis = ((ScheduleResult.Unschedulable) place(pod)).diagnosis();
        return new Preemption(
                        StandardPlugins.filters(), namespace -> budgets, new SplittableRandom(1))
                .plan(pod, snapshot, diagnosis);
    }

    private ScheduleResult place(CachedPod pod) {
        var schedulingAlgorithm =
                new SchedulingAlgorithm(
                        StandardPlugins.filters(),
                        List.of(),
                        new NodeSampling(100),
                        new SplittableRandom(1));
        return schedulingAlgorithm.schedulePod(pod, cluster.snapshotFor(pod));
    }
}
