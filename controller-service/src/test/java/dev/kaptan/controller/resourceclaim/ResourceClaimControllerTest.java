package dev.kaptan.controller.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Tests the controller against the real API server, with upstream's permissions. */
class ResourceClaimControllerTest {

    private static final String TEMPLATE =
            """
            apiVersion: resource.k8s.io/v1
            kind: ResourceClaimTemplate
            metadata: {name: one-gpu}
            spec:
              metadata: {labels: {team: a}}
              spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}
            """;

    private static final String CLAIM =
            """
            apiVersion: resource.k8s.io/v1
            kind: ResourceClaim
            metadata: {name: shared, finalizers: [resource.kubernetes.io/delete-protection]}
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}
            """;

    private static final String NO_TEMPLATE =
            "PodResourceClaim gpu: resource claim template \"one-gpu\":"
                    + " resourceclaimtemplate.resource.k8s.io \"one-gpu\" not found";

    private final SimulatedCluster cluster;

    ResourceClaimControllerTest() throws Exception {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), ResourceClaimController::new);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String pod(String name, String entry) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s}
        spec:
          nodeName: n
          resourceClaims: [{name: gpu, %s}]
          containers: [{name: c, image: busybox, resources: {claims: [{name: gpu}]}}]
        """
                .formatted(name, entry);
    }

    private List<ResourceClaim> claims() {
        return cluster.client
                .resources(ResourceClaim.class)
                .inNamespace("default")
                .list()
                .getItems();
    }

    /** Allocates the claim as the scheduler would. */
    private void allocate(ResourceClaim claim) {
        var status =
                """
                {"status": {"allocation": {"devices": {"results":
                  [{"request": "gpu", "driver": "gpu.example.com", "pool": "n", "device": "gpu-0"}]}}}}
                """;
        var patched =
                cluster.client
                        .resource(claim)
                        .status()
                        .patch(PatchContext.of(PatchType.JSON_MERGE), status);
    }

    private Pod named(String name) {
        return cluster.client.pods().inNamespace("default").withName(name).get();
    }

    @Test
    void aPodHasItsOwnClaimForAsLongAsItRuns() {
        cluster.apply(pod("p", "resourceClaimTemplateName: one-gpu"));
        cluster.eventually(
                "the Pod learns that there is no template",
                () -> cluster.client.v1().events().inNamespace("default").list().getItems(),
                events -> events.stream().map(Event::getMessage).anyMatch(NO_TEMPLATE::equals));
        cluster.apply(TEMPLATE);
        var claim = cluster.eventually("a claim", this::claims, found -> found.size() == 1).get(0);
        var meta = claim.getMetadata();
        assertThat(meta.getName()).startsWith("p-gpu-");
        assertThat(meta.getLabels()).containsEntry("team", "a");
        assertThat(meta.getAnnotations())
                .containsEntry(ResourceClaimFactory.POD_CLAIM_NAME_ANNOTATION, "gpu");
        assertThat(meta.getOwnerReferences().getFirst().getName()).isEqualTo("p");
        cluster.eventually(
                "the Pod knows it",
                () -> named("p").getStatus().getResourceClaimStatuses(),
                statuses ->
                        statuses.size() == 1
                                && meta.getName().equals(statuses.get(0).getResourceClaimName()));

        var deleted = cluster.client.resource(claim).delete();
        var again =
                cluster.eventually(
                                "the claim is made again",
                                this::claims,
                                found ->
                                        found.size() == 1
                                                && !found.get(0)
                                                        .getMetadata()
                                                        .getUid()
                                                        .equals(meta.getUid()))
                        .get(0);
        allocate(again);
        cluster.eventually(
                "the Pod, which runs, is entered",
                this::claims,
                found -> found.get(0).getStatus().getReservedFor().size() == 1);
        cluster.exit(named("p"), 0);
        cluster.eventually("the claim goes with its Pod", this::claims, List::isEmpty);
    }

    @Test
    void aSharedClaimIsDeallocatedWhenItsLastPodFinishes() {
        cluster.apply(CLAIM);
        cluster.apply(pod("a", "resourceClaimName: shared"));
        cluster.apply(pod("b", "resourceClaimName: shared"));
        allocate(claims().getFirst());
        cluster.eventually("two users", () -> users(2), Boolean::booleanValue);
        cluster.exit(named("a"), 0);
        var one = cluster.eventually("one user", () -> users(1), Boolean::booleanValue);
        assertThat(claims().getFirst().getStatus().getAllocation()).isNotNull();
        var gone = cluster.client.resource(named("b")).withGracePeriod(0).delete();
        cluster.eventually(
                "the device is free and the claim can be deleted",
                this::claims,
                found ->
                        found.getFirst().getMetadata().getFinalizers().isEmpty()
                                && found.getFirst().getStatus().getAllocation() == null);
        assertThat(claims()).hasSize(1);
    }

    private boolean users(int count) {
        cluster.clock.advance(Duration.ofSeconds(10)); // lets writes that hit a conflict be retried
        return claims().getFirst().getStatus().getReservedFor().size() == count;
    }
}
