package dev.kaptan.controller.persistentvolume;

import dev.kaptan.controller.simulation.SimulatedCluster;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Map;

/** The API server accepts every part of a volume's {@code claimRef} as missing. */
class IncompleteClaimRefTest {
    @Test
    void volumesWhoseClaimHasNoWholeNameComeToRest() throws Exception {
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
            int made = 0;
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
                                .formatted(made, reference));
                var volume = cluster.client.persistentVolumes().withName("v" + made++);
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
