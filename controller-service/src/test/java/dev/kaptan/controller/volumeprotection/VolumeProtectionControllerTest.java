package dev.kaptan.controller.volumeprotection;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

class VolumeProtectionControllerTest {

    /** Rejects every update of the claim {@code stuck}, as a company's admission policy might. */
    private static final String POLICY =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: stuck}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [persistentvolumeclaims]}
              validations:
              - expression: "object.metadata.name != 'stuck'"
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: stuck}
            spec: {policyName: stuck, validationActions: [Deny]}
            """;

    private static void apply(SimulatedCluster cluster, String name) {
        cluster.apply(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, finalizers: [kubernetes.io/pvc-protection]}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """
                        .formatted(name));
    }

    private static List<PersistentVolumeClaim> claims(SimulatedCluster cluster) {
        return cluster.client.persistentVolumeClaims().inNamespace("default").list().getItems();
    }

    @Test
    void aBoundClaimIsUnusedWhileNoLivePodRefersToIt() throws IOException, InterruptedException {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), VolumeProtectionController::new)) {
            apply(cluster, "data");
            cluster.client
                    .resource(claims(cluster).getFirst())
                    .editStatus(claim ->
                            claim.edit().editStatus().withPhase("Bound").endStatus().build());
            awaitUnused(cluster, "True NoPodsUsingPVC");

            cluster.apply(
                    """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: p}
                    spec: {containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}
                    """);
            awaitUnused(cluster, "False PodUsingPVC");

            cluster.exit(cluster.pods().getFirst(), 0);
            awaitUnused(cluster, "True NoPodsUsingPVC");
        }
    }

    private static void awaitUnused(SimulatedCluster cluster, String expected) {
        cluster.eventually(
                expected,
                () -> {
                    cluster.clock.advance(Duration.ofSeconds(1)); // lets the retries run
                    return claims(cluster).getFirst().getStatus().getConditions().stream()
                            .map(each ->
                                    each.getType()
                                            + " "
                                            + each.getStatus()
                                            + " "
                                            + each.getReason())
                            .toList();
                },
                List.of("Unused " + expected)::equals);
    }

    @Test
    void aClaimThatCannotBeUpdatedDoesNotBlockOthers() throws IOException, InterruptedException {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), VolumeProtectionController::new)) {
            cluster.apply(POLICY);
            apply(cluster, "stuck");
            IntStream.range(0, 20).forEach(i -> apply(cluster, "c" + i));
            cluster.client.persistentVolumeClaims().inNamespace("default").delete();
            cluster.eventually(
                    "only the claim that cannot be changed is left",
                    () -> {
                        cluster.clock.advance(Duration.ofMinutes(1)); // lets the retries run
                        return SimulatedCluster.names(claims(cluster));
                    },
                    List.of("stuck")::equals);
        }
    }
}
