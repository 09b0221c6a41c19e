package dev.kaptan.scheduler.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.model.VolumeClaimReference;
import dev.kaptan.scheduler.reader.NodeAffinityReader;
import dev.kaptan.scheduler.volume.DelayedBindingClaim;
import dev.kaptan.scheduler.volume.VolumeLookup;
import dev.kaptan.scheduler.volume.VolumeRequirements;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

class VolumeBindingTest {
    private final SchedulerCache cluster = new SchedulerCache();

    VolumeBindingTest() {
        cluster.putNode(TestNodes.labelled("a", Map.of("disk", "a")));
        cluster.putNode(TestNodes.labelled("b", Map.of("disk", "b")));
    }

    private static CachedPod using(String pod) {
        return TestPods.rules(
                TestPods.pod(pod),
                new SchedulingConstraints(
                        Map.of(),
                        null,
                        List.of(),
                        List.of(),
                        PodAffinityTerms.NONE,
                        List.of(new VolumeClaimReference("c", false))));
    }

    private ScheduleResult decide(VolumeRequirements demand) {
        return decide(requested -> demand);
    }

    private ScheduleResult decide(VolumeLookup volumes) {
        CachedPod pod = using("p");
        return new SchedulingAlgorithm(
                        StandardPlugins.filters(volumes),
                        StandardPlugins.scores(),
                        NodeSampling.ADAPTIVE,
                        new SplittableRandom(1))
                .schedulePod(pod, cluster.snapshotFor(pod));
    }

    private static PersistentVolume on(String disk, String size) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName("pv-" + disk)
                .endMetadata()
                .withNewSpec()
                .addToCapacity("storage", new Quantity(size))
                .withStorageClassName("local")
                .withAccessModes("ReadWriteOnce")
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .addNewMatchExpression()
                .withKey("disk")
                .withOperator("In")
                .withValues(disk)
                .endMatchExpression()
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .withNewStatus()
                .withPhase("Available")
                .endStatus()
                .build();
    }

    private static PersistentVolumeClaim claim() {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("c")
                .withUid("uid-c")
                .endMetadata()
                .withNewSpec()
                .withStorageClassName("local")
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("2Gi"))
                .endResources()
                .endSpec()
                .build();
    }

    private static VolumeRequirements delayed(
            PersistentVolumeClaim claim, String provisioner, PersistentVolume... volumes) {
        var local =
                new StorageClassBuilder()
                        .withProvisioner(provisioner)
                        .withVolumeBindingMode("WaitForFirstConsumer")
                        .build();
        return new VolumeRequirements(
                null,
                List.of(),
                List.of(),
                List.of(new DelayedBindingClaim(claim, local, List.of(volumes), node -> true)));
    }

    private static String nodeOf(ScheduleResult scheduleResult) {
        return ((ScheduleResult.Scheduled) scheduleResult).nodeName();
    }

    private static String why(ScheduleResult scheduleResult) {
        return ((ScheduleResult.Unschedulable) scheduleResult).diagnosis().message();
    }

    @Test
    void reportsAClaimErrorOnceAndWaitsForAStorageEvent() {
        var scheduleResult =
                decide(
                        new VolumeRequirements(
                                "pod has unbound immediate PersistentVolumeClaims",
                                List.of(),
                                List.of(),
                                List.of()));
        assertThat(why(scheduleResult))
                .isEqualTo(
                        "0/2 nodes are available: pod has unbound immediate"
                                + " PersistentVolumeClaims.");
        assertThat(((ScheduleResult.Unschedulable) scheduleResult).diagnosis().requeueOn())
                .contains(ClusterEvent.STORAGE_CHANGED);
    }

    @Test
    void schedulesToTheNodeOfABoundVolume() {
        var terms =
                Objects.requireNonNull(
                        NodeAffinityReader.terms(on("b", "1Gi").getSpec().getNodeAffinity()));
        assertThat(
                        nodeOf(
                                decide(
                                        new VolumeRequirements(
                                                null, List.of(terms), List.of(), List.of()))))
                .isEqualTo("b");
        var gone =
                Objects.requireNonNull(
                        NodeAffinityReader.terms(on("x", "1Gi").getSpec().getNodeAffinity()));
        assertThat(why(decide(new VolumeRequirements(null, List.of(gone), List.of(), List.of()))))
                .isEqualTo(
                        "0/2 nodes are available: 2 node(s) didn't match PersistentVolume's node"
                                + " affinity.");
    }

    @Test
    void schedulesToANodeWithAMatchingAvailableVolume() {
        var nobody = "kubernetes.io/no-provisioner";
        assertThat(nodeOf(decide(delayed(claim(), nobody, on("a", "1Gi"), on("b", "4Gi")))))
                .isEqualTo("b");
        assertThat(why(decide(delayed(claim(), nobody, on("a", "1Gi")))))
                .isEqualTo(
                        "0/2 nodes are available: 2 node(s) didn't find available persistent"
                                + " volumes to bind.");
    }

    @Test
    void givesAnExclusiveClaimToOnePodAtATime() {
        var exclusive =
                new VolumeLookup() {
                    @Override
                    public VolumeRequirements of(CachedPod pod) {
                        return new VolumeRequirements(null, List.of(), List.of(), List.of());
                    }

                    @Override
                    public Set<String> exclusiveClaims(CachedPod pod) {
                        return Set.of("c");
                    }
                };
        assertThat(decide(exclusive)).isInstanceOf(ScheduleResult.Scheduled.class);
        cluster.assume(using("first"), "a");
        assertThat(why(decide(exclusive)))
                .isEqualTo(
                        "0/2 nodes are available: 2 node(s) unavailable due to"
                                + " PersistentVolumeClaim with ReadWriteOncePod access mode already"
                                + " in-use by another pod.");
    }

    @Test
    void keepsTheSelectedNodeWhileAVolumeIsProvisioned() {
        var claim = claim();
        claim.getMetadata().setAnnotations(Map.of(StorageAnnotations.SELECTED_NODE, "b"));
        assertThat(nodeOf(decide(delayed(claim, "kaptan.dev/directory", on("a", "4Gi")))))
                .isEqualTo("b");
    }
}
