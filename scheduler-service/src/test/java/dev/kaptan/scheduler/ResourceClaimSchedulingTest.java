package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Pods wait for their ResourceClaims and report upstream's messages meanwhile. */
class ResourceClaimSchedulingTest {

    private static final String ALL = "0/2 nodes are available: ";

    private final SchedulerCache cluster = new SchedulerCache();
    private final List<Object> objects = new ArrayList<>();

    ResourceClaimSchedulingTest() {
        cluster.putNode(TestNodes.node("a"));
        cluster.putNode(TestNodes.node("b"));
    }

    private void add(String yaml) {
        objects.add(Serialization.unmarshal("---\n" + yaml, Map.class));
    }

    private static CachedPod pod(String claims, String statuses) {
        var yaml =
                """
                {kind: Pod, metadata: {namespace: default, name: p, uid: u-p},
                 spec: {containers: [{name: c, image: i}], resourceClaims: %s},
                 status: {resourceClaimStatuses: %s}}
                """
                        .formatted(claims, statuses);
        return PodReader.read(Serialization.unmarshal("---\n" + yaml, Pod.class));
    }

    private static CachedPod using(String claim) {
        return pod("[{name: gpu, resourceClaimName: " + claim + "}]", "[]");
    }

    private ScheduleResult decision(CachedPod pod) throws Exception {
        try (var storage = new UpstreamStorage(Map.of("objects", objects))) {
            return new SchedulingAlgorithm(
                            StandardPlugins.filters(
                                    storage.volumes, storage.limits, storage.devices),
                            StandardPlugins.scores(),
                            NodeSampling.ADAPTIVE,
                            new SplittableRandom(1))
                    .schedulePod(pod, cluster.snapshotFor(pod));
        }
    }

    private String decide(CachedPod pod) throws Exception {
        return switch (decision(pod)) {
            case ScheduleResult.Scheduled place -> place.nodeName();
            case ScheduleResult.Unschedulable nowhere -> nowhere.diagnosis().message();
        };
    }

    @Test
    void waitsForAMissingClaim() throws Exception {
        assertThat(decide(using("gpu-0")))
                .isEqualTo(ALL + "could not find ResourceClaim \"default/gpu-0\".");
        assertThat(
                        ((ScheduleResult.Unschedulable) decision(using("gpu-0")))
                                .diagnosis()
                                .requeueOn())
                .contains(ClusterEvent.DEVICES_CHANGED);
    }

    @Test
    void waitsForAClaimFromATemplate() throws Exception {
        var templates = "[{name: gpu, resourceClaimTemplateName: t}]";
        assertThat(decide(pod(templates, "[]")))
                .isEqualTo(ALL + "pod \"default/p\": ResourceClaim not created yet.");
        var created = pod(templates, "[{name: gpu, resourceClaimName: p-gpu-x}]");
        assertThat(created.hasSameRequirements(pod(templates, "[]"))).isFalse();
        add(
                "{kind: ResourceClaim, metadata: {namespace: default, name: p-gpu-x, uid: x,"
                        + " resourceVersion: '1'}, spec: {}}");
        assertThat(decide(created))
                .isEqualTo(
                        ALL
                                + "ResourceClaim default/p-gpu-x was not created for pod default/p"
                                + " (pod is not owner).");
        assertThat(decide(pod(templates, "[{name: gpu}]"))).isIn("a", "b");
    }

    @Test
    void waitsForDevicesAndSchedulesToTheirNode() throws Exception {
        add("{kind: DeviceClass, metadata: {name: gpu}, spec: {}}");
        add(
                """
                {kind: ResourceClaim, metadata: {namespace: default, name: new, uid: n, resourceVersion: '2'},
                 spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu}}]}}}
                """);
        add(
                """
                {kind: ResourceClaim, metadata: {namespace: default, name: old, uid: o, resourceVersion: '3', deletionTimestamp: "2026-01-01T00:00:00Z"}}
                """);
        add(
                """
                {kind: ResourceClaim, metadata: {namespace: default, name: done, uid: d, resourceVersion: '4'}, status: {allocation: {nodeSelector:
                 {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [b]}]}]}}}}
                """);
        assertThat(decide(using("new"))).isEqualTo(ALL + "2 cannot allocate all claims.");
        assertThat(decide(using("old"))).isEqualTo(ALL + "resourceclaim \"old\" is being deleted.");
        assertThat(decide(using("done"))).isEqualTo("b");
    }
}
