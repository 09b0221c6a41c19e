package dev.kaptan.controller.volumeprotection;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.storage.VolumeAttributesClass;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

class AttributesClassProtectionControllerTest {

    @Test
    void keepsAClassUntilItsLastClaimIsDeleted() throws IOException, InterruptedException {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        AttributesClassProtectionController::new,
                        VolumeProtectionController::new)) {
            cluster.apply(
"""
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: a}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeAttributesClassName: fast}
""");
            var classes = cluster.client.resources(VolumeAttributesClass.class);
            for (String name : List.of("fast", "unused")) {
                cluster.apply(
"""
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: %s}
driverName: example.com
parameters: {a: b}
"""
                                .formatted(name));
                classes.withName(name).delete();
            }
            cluster.eventually(
                    "only the used class is left",
                    () -> SimulatedCluster.names(classes.list().getItems()),
                    List.of("fast")::equals);

            cluster.client.persistentVolumeClaims().inNamespace("default").delete();
            cluster.eventually("no class is left", () -> classes.list().getItems(), List::isEmpty);
        }
    }
}
