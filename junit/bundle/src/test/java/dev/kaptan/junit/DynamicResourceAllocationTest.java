package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The examples from the Kubernetes guide to Dynamic Resource Allocation. */
@KaptanTest(nodes = 2)
@Manifests("devices.yaml")
class DynamicResourceAllocationTest {
    private static final int TIMEOUT_SECONDS = 60;

    @Test
    @Manifests("shared-claim.yaml")
    void twoPodsShareTheDeviceOfAClaim(KubernetesClient client) {
        awaitPod(client, "first", DynamicResourceAllocationTest::runs);
        awaitPod(client, "second", DynamicResourceAllocationTest::runs);
        var claim = client.resources(ResourceClaim.class).withName("small-gpu").get();
        assertThat(devices(List.of(claim))).containsExactly("gpu-2");
        assertThat(claim.getStatus().getReservedFor()).hasSize(2);
        client.pods().withName("first").delete();
        client.pods().withName("second").delete();
        awaitClaims(client, claims -> claims.getFirst().getStatus().getAllocation() == null);
    }

    @Test
    @Manifests("claim-template.yaml")
    void eachReplicaGetsADeviceAndAnExtraPodWaits(KubernetesClient client) {
        client.apps()
                .deployments()
                .withName("inference")
                .waitUntilReady(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(devices(client.resources(ResourceClaim.class).list().getItems()))
                .containsExactlyInAnyOrder("gpu-0", "gpu-1");
        client.resource(late()).create();
        var why = "0/2 nodes are available: 2 cannot allocate all claims.";
        awaitPod(client, "late", pod -> hasConditionMessage(pod, why));
        client.apps().deployments().withName("inference").scale(1);
        awaitPod(client, "late", DynamicResourceAllocationTest::runs);
        awaitClaims(client, claims -> claims.size() == 2 && devices(claims).size() == 2);
    }

    @Test
    @Manifests("refused.yaml")
    void aPodThatCannotBeBoundKeepsNoDevices(KubernetesClient client) {
        awaitPod(client, "refused", pod -> hasConditionMessage(pod, "binding rejected"));
        awaitClaims(client, claims -> !claims.isEmpty() && devices(claims).isEmpty());
        client.admissionRegistration()
                .v1()
                .validatingAdmissionPolicyBindings()
                .withName("no-binding")
                .delete();
        awaitPod(client, "refused", DynamicResourceAllocationTest::runs);
    }

    private static Pod late() {
        var entry = new PodResourceClaim();
        entry.setName("gpu");
        entry.setResourceClaimTemplateName("large-gpu");
        return new PodBuilder()
                .withNewMetadata()
                .withName("late")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("c")
                .withImage("busybox")
                .endContainer()
                .withResourceClaims(entry)
                .endSpec()
                .build();
    }

    private static List<String> devices(List<ResourceClaim> claims) {
        return claims.stream()
                .filter(claim ->
                        claim.getStatus() != null && claim.getStatus().getAllocation() != null)
                .flatMap(claim ->
                        claim.getStatus().getAllocation().getDevices().getResults().stream())
                .map(DeviceRequestAllocationResult::getDevice)
                .distinct()
                .toList();
    }

    private static boolean hasConditionMessage(Pod pod, String why) {
        return pod != null
                && pod.getStatus().getConditions().stream()
                        .map(PodCondition::getMessage)
                        .anyMatch(each -> each != null && each.startsWith(why));
    }

    private static boolean runs(Pod pod) {
        return pod != null
                && "node-1".equals(pod.getSpec().getNodeName())
                && "Running".equals(pod.getStatus().getPhase());
    }

    private static Pod awaitPod(KubernetesClient client, String name, Predicate<Pod> desired) {
        return client.pods()
                .withName(name)
                .waitUntilCondition(desired, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static void awaitClaims(KubernetesClient client, Predicate<List<ResourceClaim>> are) {
        client.resources(ResourceClaim.class)
                .informOnCondition(are)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
