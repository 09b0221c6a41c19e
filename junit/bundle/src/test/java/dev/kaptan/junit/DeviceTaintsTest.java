package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRuleBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Device taints, and devices that are requested as extended resources. */
class DeviceTaintsTest {

    private static final String DEVICES =
            """
            apiVersion: resource.k8s.io/v1
            kind: DeviceClass
            metadata: {name: gpus}
            spec: {extendedResourceName: example.com/gpu}
            ---
            apiVersion: resource.k8s.io/v1
            kind: ResourceSlice
            metadata: {name: gpus}
            spec:
              driver: gpu.example.com
              nodeName: node-2
              pool: {name: node-2, generation: 1, resourceSliceCount: 1}
              devices: [{name: gpu-0}]
            """;

    @AutoClose private final Kaptan cluster = Kaptan.start(KaptanOptions.DEFAULT.withNodes(2));
    private final KubernetesClient client = cluster.client(KubernetesClient.class);

    private void create(String yaml) {
        client.resourceList(yaml).create();
        cluster.awaitIdle();
    }

    private void createPod(String name, String resource) {
        create(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec: {containers: [{name: c, image: i, resources: {limits: {%s: 1}}}]}
                """
                        .formatted(name, resource));
    }

    private void taint(String effect) {
        client.resource(
                        new DeviceTaintRuleBuilder()
                                .withNewMetadata()
                                .withName("broken")
                                .endMetadata()
                                .withNewSpec()
                                .withNewDeviceSelector()
                                .withDevice("gpu-0")
                                .endDeviceSelector()
                                .withNewTaint()
                                .withKey("broken")
                                .withEffect(effect)
                                .endTaint()
                                .endSpec()
                                .build())
                .serverSideApply();
        cluster.awaitIdle();
    }

    private String progress() {
        return client.resources(DeviceTaintRule.class)
                .withName("broken")
                .get()
                .getStatus()
                .getConditions()
                .get(0)
                .getMessage();
    }

    private Pod pod(String name) {
        return client.pods().withName(name).get();
    }

    private Pod awaitRunning(String name) {
        return client.pods()
                .withName(name)
                .waitUntilCondition(
                        pod -> "Running".equals(pod.getStatus().getPhase()), 1, TimeUnit.MINUTES);
    }

    private void awaitDeletion(String name) {
        client.pods().withName(name).waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES);
    }

    @Test
    void aDeviceSatisfiesAnExtendedResourceUntilItsPodIsDeleted() {
        createPod("first", "example.com/gpu");
        create(DEVICES);
        Pod first = awaitRunning("first");
        createPod("second", "deviceclass.resource.kubernetes.io/gpus");

        assertThat(first.getSpec().getNodeName()).isEqualTo("node-2");
        assertThat(first.getStatus().getExtendedResourceClaimStatus().getResourceClaimName())
                .startsWith("first-extended-resources-");
        assertThat(pod("second").getStatus().getConditions().get(0).getMessage())
                .contains("2 cannot allocate all claims");

        client.pods().withName("first").delete();
        awaitRunning("second");
    }

    @Test
    void aRuleFirstReportsThenEvictsAndKeepsNewPodsAway() {
        create(DEVICES);
        createPod("first", "example.com/gpu");
        awaitRunning("first");

        taint("None");
        assertThat(progress()).startsWith("1 pod would be evicted");
        assertThat(pod("first").getMetadata().getDeletionTimestamp()).isNull();

        taint("NoExecute");
        awaitDeletion("first");
        createPod("second", "example.com/gpu");
        assertThat(progress()).isEqualTo("1 pod evicted since starting the controller.");
        assertThat(pod("second").getSpec().getNodeName()).isNull();

        client.resources(DeviceTaintRule.class).withName("broken").delete();
        awaitRunning("second");
    }

    @Test
    void aTolerationDelaysTheEvictionByATaintOfTheDriver() {
        create(
                DEVICES
                        + """
                        ---
                        apiVersion: resource.k8s.io/v1
                        kind: ResourceClaim
                        metadata: {name: gpu}
                        spec:
                          devices:
                            requests:
                            - name: gpu
                              exactly:
                                deviceClassName: gpus
                                tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 600}]
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: patient}
                        spec:
                          containers: [{name: c, image: i}]
                          resourceClaims: [{name: gpu, resourceClaimName: gpu}]
                        """);
        awaitRunning("patient");
        client.resources(ResourceSlice.class)
                .withName("gpus")
                .edit(slice ->
                        slice.edit()
                                .editSpec()
                                .editFirstDevice()
                                .addNewTaint()
                                .withKey("hot")
                                .withEffect("NoExecute")
                                .endTaint()
                                .endDevice()
                                .endSpec()
                                .build());

        cluster.advance(Duration.ofMinutes(9));
        assertThat(pod("patient").getMetadata().getDeletionTimestamp()).isNull();
        cluster.advance(Duration.ofMinutes(2));
        awaitDeletion("patient");
    }
}
