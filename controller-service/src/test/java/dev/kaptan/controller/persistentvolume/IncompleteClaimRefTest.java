package dev.kaptan.controller.persistentvolume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Map;

/** The API server accepts a volume's {@code claimRef} with any of its fields missing. */
class IncompleteClaimRefTest {
    @Test
    void volumesWithAnIncompleteClaimRefConverge() throws Exception {
        var references =
                Map.of(
                        "{}", "Available",
                        "{name: data}", "Available",
                        "{namespace: default}", "Available",
                        "{uid: gone}", "Released",
                        "{name: data, uid: gone}", "Released",
                        "{namespace: default, uid: gone}", "Released");
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), PersistentVolumeController::new)) {
            int created = 0;
            for (var reference : references.keySet()) {
                cluster.apply(
                        """
                        apiVersion: v1
                        kind: PersistentVolume
                        metadata: {name: v%d}
                        spec:
                          capacity: {storage: 1Gi}
                          accessModes: [ReadWriteOnce]
                          hostPath: {path: /data}
                          claimRef: %s
                        """
                                .formatted(created, reference));
                var volume = cluster.client.persistentVolumes().withName("v" + created++);
                var settled =
                        cluster.eventually(
                                "a phase of a volume for " + reference,
                                volume::get,
                                each -> !PersistentVolumePlanner.phase(each).equals("Pending"));
                assertThat(PersistentVolumePlanner.phase(settled))
                        .as(reference)
                        .isEqualTo(references.get(reference));
            }
        }
    }
}
