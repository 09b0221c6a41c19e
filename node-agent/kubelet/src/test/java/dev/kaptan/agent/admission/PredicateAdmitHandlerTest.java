package dev.kaptan.agent.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.admission.PodAdmitResult.Admitted;
import dev.kaptan.agent.admission.PodAdmitResult.Deferred;
import dev.kaptan.agent.admission.PodAdmitResult.Rejected;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.resize.AllocationCheckpoints;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.resource.ResourceLists;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeFeatures;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** Tests admission on a node with one CPU, 1000 bytes and capacity for five Pods. */
class PredicateAdmitHandlerTest {
    private static final int CRITICAL = 2_000_000_000;

    @TempDir Path directory;
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Map<String, ObservedPod> observed = new LinkedHashMap<>();
    private final Map<String, PodEviction> evicted = new LinkedHashMap<>();
    private @Nullable Node known = node(Map.of());
    private @Nullable Node current = known;
    private PredicateAdmitHandler admitHandler;

    private static Node node(Map<String, String> labels) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("n1")
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .addToAllocatable("cpu", new Quantity("1"))
                .addToAllocatable("memory", new Quantity("1000"))
                .addToAllocatable("ephemeral-storage", new Quantity("1000"))
                .addToAllocatable("pods", new Quantity("5"))
                .addToAllocatable("example.com/lamp", new Quantity("1"))
                .endStatus()
                .build();
    }

    @BeforeEach
    void restart() {
        var node =
                new PredicateAdmitHandler.NodeSource() {
                    @Override
                    public @Nullable Node cached() {
                        return known;
                    }

                    @Override
                    public @Nullable Node current() {
                        return current;
                    }
                };
        var allocations =
                new AllocationManager(
                        new AllocationCheckpoints(directory::resolve),
                        pods::values,
                        this::observed,
                        () -> ComputeResourceAmounts.NONE);
        admitHandler =
                new PredicateAdmitHandler(
                        node,
                        pods::values,
                        this::observed,
                        allocations,
                        (pod, why) -> evicted.put(PodAccessors.uid(pod), why));
    }

    private ObservedPod observed(String uid) {
        return observed.getOrDefault(uid, ObservedPod.EMPTY);
    }

    private Pod bind(String name, Map<String, String> requests) {
        return bind(name, requests, 0);
    }

    private Pod bind(String name, Map<String, String> requests, int priority) {
        var amounts = new LinkedHashMap<String, Quantity>();
        requests.forEach((resource, amount) -> amounts.put(resource, new Quantity(amount)));
        var pod =
                new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                        .editMetadata()
                        .withName(name)
                        .withUid(name + "-uid")
                        .endMetadata()
                        .editSpec()
                        .withPriority(priority)
                        .editFirstContainer()
                        .withNewResources()
                        .withRequests(amounts)
                        .endResources()
                        .endContainer()
                        .endSpec()
                        .build();
        pods.put(PodAccessors.uid(pod), pod);
        return pod;
    }

    private void runs(Pod pod) {
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true).running("app", 0);
        observed.put(PodAccessors.uid(pod), podRuntime.view().observed());
    }

    private void ended(Pod pod) {
        observed.remove(PodAccessors.uid(pod));
        pods.put(PodAccessors.uid(pod), TestPods.withPhase(pod, "Failed"));
    }

    @Test
    void rejectsAPodThatDoesNotFitNextToAdmittedPods() {
        assertThat(admitHandler.admit(bind("a", Map.of("cpu", "700m")))).isEqualTo(new Admitted());
        assertThat(admitHandler.admit(bind("b", Map.of("cpu", "400m"))))
                .isEqualTo(
                        new Rejected(
                                "OutOfcpu",
                                "Node didn't have enough resource: cpu, requested: 400, used: 700,"
                                        + " capacity: 1000"));
        assertThat(admitHandler.admit(bind("c", Map.of("memory", "1001"))))
                .isEqualTo(shortage("memory", 1001, 0, 1000));
        assertThat(admitHandler.admit(bind("d", Map.of("ephemeral-storage", "2k"))))
                .isEqualTo(shortage("ephemeral-storage", 2000, 0, 1000));
        assertThat(admitHandler.admit(bind("e", Map.of("cpu", "300m")))).isEqualTo(new Admitted());
        assertThat(admitHandler.admit(bind("f", Map.of())))
                .as("asks for nothing")
                .isEqualTo(new Admitted());
    }

    private static Rejected shortage(String resource, long requested, long used, long capacity) {
        return new Rejected(
                "OutOf" + resource,
                "Node didn't have enough resource: %s, requested: %d, used: %d, capacity: %d"
                        .formatted(resource, requested, used, capacity));
    }

    @Test
    void countsPodsAndDevicesOfTheNode() {
        var lamp = Map.of("example.com/lamp", "1");
        assertThat(admitHandler.admit(bind("a", lamp))).isEqualTo(new Admitted());
        assertThat(admitHandler.admit(bind("b", lamp)))
                .isEqualTo(shortage("example.com/lamp", 1, 1, 1));
        var elsewhere = bind("c", Map.of("example.com/of-the-cluster", "7"));
        assertThat(admitHandler.admit(elsewhere)).isEqualTo(new Admitted());
        for (int i = 0; i < 3; i++) {
            assertThat(admitHandler.admit(bind("more" + i, Map.of()))).isEqualTo(new Admitted());
        }
        assertThat(admitHandler.admit(bind("sixth", Map.of())))
                .isEqualTo(shortage("pods", 1, 5, 5));
    }

    @Test
    void neverRejectsAPreviouslyRunningPodAfterARestart() {
        var running = bind("a", Map.of("cpu", "900m"));
        runs(running);
        var started =
                new PodBuilder(bind("b", Map.of("cpu", "900m")))
                        .withNewStatus()
                        .withPhase("Pending")
                        .withStartTime("2026-01-01T00:00:00Z")
                        .endStatus()
                        .build();
        pods.put(PodAccessors.uid(started), started);
        var fresh = bind("c", Map.of("cpu", "1m"));
        assertThat(admitHandler.admit(fresh)).isEqualTo(shortage("cpu", 1, 1800, 1000));
        assertThat(admitHandler.admit(running)).isEqualTo(new Admitted());
        assertThat(admitHandler.admit(started)).isEqualTo(new Admitted());
    }

    @Test
    void waitsForTheNodeAndItsRuntime() {
        var pod = bind("a", Map.of("cpu", "1"));
        known = null;
        assertThat(admitHandler.admit(pod)).isEqualTo(new Deferred());
        known =
                new NodeBuilder(node(Map.of()))
                        .editStatus()
                        .addToAllocatable("cpu", new Quantity("0"))
                        .endStatus()
                        .build();
        assertThat(admitHandler.admit(pod)).as("the engine is away").isEqualTo(new Deferred());
        known = current;
        assertThat(admitHandler.admit(pod)).isEqualTo(new Admitted());
    }

    @Test
    void rereadsTheNodeBeforeRejecting() {
        var pod =
                new PodBuilder(bind("a", Map.of()))
                        .editSpec()
                        .addToNodeSelector("disk", "ssd")
                        .endSpec()
                        .build();
        assertThat(admitHandler.admit(pod))
                .isEqualTo(
                        new Rejected(
                                "NodeAffinity",
                                "Predicate NodeAffinity failed: node(s) didn't match Pod's node"
                                        + " affinity/selector"));
        current = node(Map.of("disk", "ssd"));
        assertThat(admitHandler.admit(pod)).isEqualTo(new Admitted());
    }

    @Test
    void givesAHostPortToOnePodOnly() {
        assertThat(admitHandler.admit(withPort(bind("a", Map.of()), "127.0.0.1", "TCP")))
                .isEqualTo(new Admitted());
        assertThat(admitHandler.admit(withPort(bind("b", Map.of()), "127.0.0.2", "TCP")))
                .isEqualTo(new Admitted());
        assertThat(admitHandler.admit(withPort(bind("c", Map.of()), null, "UDP")))
                .isEqualTo(new Admitted());
        assertThat(admitHandler.admit(withPort(bind("d", Map.of()), null, "TCP")))
                .isEqualTo(
                        new Rejected(
                                "NodePorts",
                                "Predicate NodePorts failed: node(s) didn't have free ports for the"
                                        + " requested pod ports"));
    }

    private Pod withPort(Pod pod, @Nullable String address, String protocol) {
        var changed =
                new PodBuilder(pod)
                        .editSpec()
                        .editFirstContainer()
                        .addNewPort()
                        .withContainerPort(80)
                        .withHostPort(8080)
                        .withHostIP(address)
                        .withProtocol(protocol)
                        .endPort()
                        .endContainer()
                        .endSpec()
                        .build();
        pods.put(PodAccessors.uid(changed), changed);
        return changed;
    }

    @Test
    void checksOnlyNoExecuteTaints() {
        known = tainted("NoSchedule");
        assertThat(admitHandler.admit(bind("a", Map.of()))).isEqualTo(new Admitted());
        known = tainted("NoExecute");
        current = known;
        assertThat(admitHandler.admit(bind("b", Map.of())))
                .isEqualTo(
                        new Rejected(
                                "TaintToleration",
                                "Predicate TaintToleration failed: node(s) had taints that the pod"
                                        + " didn't tolerate"));
    }

    private static Node tainted(String effect) {
        return new NodeBuilder(node(Map.of()))
                .editSpec()
                .addNewTaint()
                .withKey("broken")
                .withEffect(effect)
                .endTaint()
                .endSpec()
                .build();
    }

    @Test
    void preemptsForACriticalPodAndDefersItMeanwhile() {
        var small = bind("small", Map.of("cpu", "300m"));
        var large = bind("large", Map.of("cpu", "600m"));
        var important = bind("important", Map.of("cpu", "100m"), CRITICAL);
        for (var pod : pods.values()) {
            assertThat(admitHandler.admit(pod)).isEqualTo(new Admitted());
            runs(pod);
        }
        var critical = bind("critical", Map.of("cpu", "250m"), CRITICAL);
        assertThat(admitHandler.admit(critical)).isEqualTo(new Deferred());
        assertThat(evicted).containsOnlyKeys(PodAccessors.uid(small));
        assertThat(evicted.get(PodAccessors.uid(small)))
                .satisfies(why -> assertThat(why.reason()).isEqualTo("Preempting"))
                .satisfies(why ->
                        assertThat(why.message())
                                .isEqualTo("Preempted in order to admit critical pod"));
        assertThat(admitHandler.admit(critical))
                .as("it has not left yet")
                .isEqualTo(new Deferred());
        ended(small);
        assertThat(admitHandler.admit(critical)).isEqualTo(new Admitted());
        assertThat(admitHandler.admit(bind("late", Map.of("cpu", "60m"))))
                .as("the room was kept for the critical one")
                .isEqualTo(shortage("cpu", 60, 950, 1000));
        assertThat(observed(PodAccessors.uid(large)).running()).isNotEmpty();
        assertThat(observed(PodAccessors.uid(important)).running()).isNotEmpty();
    }

    @Test
    void rejectsACriticalPodWhenPreemptionCannotFreeEnough() {
        assertThat(admitHandler.admit(bind("a", Map.of("cpu", "600m")))).isEqualTo(new Admitted());
        var response = admitHandler.admit(bind("huge", Map.of("cpu", "2"), CRITICAL));
        assertThat(response)
                .isEqualTo(
                        new Rejected(
                                "UnexpectedAdmissionError",
                                "Unexpected error while attempting to recover from admission"
                                        + " failure: preemption: error finding a set of pods to"
                                        + " preempt: no set of running pods found to reclaim"
                                        + " resources: [(res: cpu, q: 1600), ]"));
        assertThat(evicted).isEmpty();
    }

    /** The admitted Pods always fit together, whichever Pods are added and removed. */
    @Test
    void neverAdmitsMoreThanFits() {
        var random = new SplittableRandom(7);
        for (int i = 0; i < 2000; i++) {
            var pod = bind("p" + i, Map.of("cpu", random.nextInt(600) + "m"));
            if (!(admitHandler.admit(pod) instanceof Admitted)) {
                ended(pod);
            } else if (random.nextBoolean()) {
                runs(pod);
            }
            if (random.nextInt(3) == 0) {
                var uids = pods.keySet().toArray(String[]::new);
                var gone = uids[random.nextInt(uids.length)];
                pods.remove(gone);
                observed.remove(gone);
                admitHandler.forget(gone);
            }
            long used =
                    pods.values().stream()
                            .filter(each -> !PodAccessors.isTerminal(each))
                            .mapToLong(PredicateAdmitHandlerTest::cpu)
                            .sum();
            assertThat(used).isLessThanOrEqualTo(1000);
        }
    }

    private static long cpu(Pod pod) {
        var requests = pod.getSpec().getContainers().getFirst().getResources().getRequests();
        return ResourceLists.resources(requests).cpuMillis();
    }

    @Test
    void admitsStrictGroupsOnlyIfTheNodeHasTheFeature() {
        var strict = new PodSecurityContextBuilder().withSupplementalGroupsPolicy("Strict").build();
        var first = bind("a", Map.of());
        first.getSpec().setSecurityContext(strict);
        assertThat(admitHandler.admit(first))
                .isEqualTo(
                        new Rejected(
                                "SupplementalGroupsPolicyNotSupported",
                                "SupplementalGroupsPolicy=Strict is not supported in this node"));

        known.getStatus().setFeatures(new NodeFeatures(true));
        var second = bind("b", Map.of());
        second.getSpec().setSecurityContext(strict);
        assertThat(admitHandler.admit(second)).isEqualTo(new Admitted());
    }
}
