package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.SchedulingConstraints;
import dev.kaptan.scheduler.model.VolumeClaimReference;
import dev.kaptan.scheduler.plugins.StandardPlugins;

import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Scheduling of Pods with CSI volumes: Node attach limits and storage capacity. */
class CsiSchedulingTest {
    private static final String BOTH_FULL =
            "0/2 nodes are available: 2 node(s) exceed max volume count.";

    private final SchedulerCache cluster = new SchedulerCache();
    private final List<Object> objects = new ArrayList<>();

    CsiSchedulingTest() {
        for (var node : List.of("a", "b")) {
            cluster.putNode(TestNodes.labelled(node, Map.of("rack", node)));
            add(
                    """
                    {kind: CSINode, metadata: {name: %s}, spec: {drivers:
                      [{name: d.example, nodeID: x, topologyKeys: [rack], allocatable: {count: 1}}]}}
                    """
                            .formatted(node));
        }
        add(
                """
                {kind: StorageClass, metadata: {name: late}, provisioner: d.example,
                 volumeBindingMode: WaitForFirstConsumer}
                """);
    }

    private void add(String yaml) {
        objects.add(Serialization.unmarshal("---\n" + yaml, Map.class));
    }

    private void bound(String name) {
        add(
                """
                {kind: PersistentVolume, metadata: {name: pv-%1$s, labels: {}}, spec: {capacity: {storage: 1Gi},
                 accessModes: [ReadWriteMany], csi: {driver: d.example, volumeHandle: h-%1$s}}}
                """
                        .formatted(name));
        add(
                """
                {kind: PersistentVolumeClaim, metadata: {name: %1$s, uid: u-%1$s,
                 annotations: {pv.kubernetes.io/bind-completed: "yes"}},
                 spec: {volumeName: pv-%1$s}, status: {phase: Bound}}
                """
                        .formatted(name));
    }

    private static CachedPod using(String pod, String... claims) {
        return TestPods.rules(
                TestPods.pod(pod),
                new SchedulingConstraints(
                        Map.of(),
                        null,
                        List.of(),
                        List.of(),
                        PodAffinityTerms.NONE,
                        Stream.of(claims)
                                .map(claim -> new VolumeClaimReference(claim, false))
                                .toList()));
    }

    private String decide(CachedPod pod) throws Exception {
        try (var storage = new UpstreamStorage(Map.of("objects", objects))) {
            var schedulingAlgorithm =
                    new SchedulingAlgorithm(
                            StandardPlugins.filters(storage.volumes, storage.limits),
                            StandardPlugins.scores(),
                            NodeSampling.ADAPTIVE,
                            new SplittableRandom(1));
            return switch (schedulingAlgorithm.schedulePod(pod, cluster.snapshotFor(pod))) {
                case ScheduleResult.Scheduled place -> place.nodeName();
                case ScheduleResult.Unschedulable nowhere -> nowhere.diagnosis().message();
            };
        }
    }

    @Test
    void respectsTheAttachLimitOfTheDriver() throws Exception {
        bound("one");
        bound("two");
        cluster.assume(using("first", "one"), "a");
        assertThat(decide(using("p", "two"))).isEqualTo("b");
        assertThat(decide(using("p", "one", "two")))
                .isEqualTo("0/2 nodes are available: 2 node(s) exceed max volume count.");
        add(
                """
                {kind: VolumeAttachment, metadata: {name: va}, spec: {attacher: d.example, nodeName: b,
                 source: {persistentVolumeName: pv-one}}}
                """);
        assertThat(decide(using("p", "two"))).as("still attached to b").isEqualTo(BOTH_FULL);
        assertThat(decide(using("p", "one"))).as("a volume counts once").isIn("a", "b");
    }

    @Test
    void countsVolumesThatAreNotProvisionedYet() throws Exception {
        late("c1", "1Gi");
        late("c2", "1Gi");
        assertThat(decide(using("p", "c1"))).isIn("a", "b");
        assertThat(decide(using("p", "c1", "c2"))).isEqualTo(BOTH_FULL);
    }

    private void late(String name, String size) {
        add(
                """
                {kind: PersistentVolumeClaim, metadata: {name: %1$s, uid: u-%1$s},
                 spec: {storageClassName: late, accessModes: [ReadWriteOnce],
                        resources: {requests: {storage: %2$s}}}, status: {phase: Pending}}
                """
                        .formatted(name, size));
    }

    @Test
    void checksStorageCapacityWhenTheDriverPublishesIt() throws Exception {
        late("c", "5Gi");
        add("{kind: CSIDriver, metadata: {name: d.example}, spec: {storageCapacity: true}}");
        var nowhere = "0/2 nodes are available: 2 node(s) did not have enough free storage.";
        assertThat(decide(using("p", "c"))).isEqualTo(nowhere);
        capacity("a", "1Gi");
        assertThat(decide(using("p", "c"))).isEqualTo(nowhere);
        capacity("b", "9Gi");
        assertThat(decide(using("p", "c"))).isEqualTo("b");
    }

    private void capacity(String rack, String size) {
        add(
                """
                {kind: CSIStorageCapacity, metadata: {name: on-%1$s, namespace: default}, storageClassName: late,
                 capacity: %2$s, nodeTopology: {matchLabels: {rack: %1$s}}}
                """
                        .formatted(rack, size));
    }
}
