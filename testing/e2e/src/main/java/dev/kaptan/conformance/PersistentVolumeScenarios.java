package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Conformance tests for the API of PersistentVolumes, claims and inline CSI volumes. Nothing is
 * mounted.
 */
final class PersistentVolumeScenarios {

    private static final String PREFIX = "[sig-storage] PersistentVolumes CSI Conformance should ";
    private static final String VOLUMES = "/api/v1/persistentvolumes";

    private PersistentVolumeScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "run through the lifecycle of a PV",
                        PersistentVolumeScenarios::lifecycle),
                ConformanceScenario.of(
                        PREFIX + "apply changes to a pv/pvc status",
                        PersistentVolumeScenarios::status),
                ConformanceScenario.of(
                        "CSIInlineVolumes should support CSIVolumeSource",
                        PersistentVolumeScenarios::inline));
    }

    private static String claims(ClusterFixture cluster) {
        return cluster.core("persistentvolumeclaims");
    }

    private static String selector(ClusterFixture cluster) {
        return "?labelSelector=conformance%3D" + cluster.namespace();
    }

    /** Creates a matching volume and claim in a test-specific StorageClass. */
    private static void create(ClusterFixture cluster, String name) throws InterruptedException {
        String own = cluster.namespace();
        cluster.create(
                VOLUMES,
                """
                {metadata: {name: %s, labels: {conformance: %s}}, spec: {storageClassName: %s,
                  capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
                  persistentVolumeReclaimPolicy: Retain,
                  csi: {driver: conformance.example.com, volumeHandle: %s}}}
                """
                        .formatted(cluster.unique(name), own, own, name));
        cluster.create(
                claims(cluster),
                """
                {metadata: {name: %s, labels: {conformance: %s}}, spec: {storageClassName: %s,
                  accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """
                        .formatted(name, own, own));
        cluster.await(
                claims(cluster) + "/" + name,
                "a bound claim",
                claim -> claim.at("/status/phase").asString("").equals("Bound"));
    }

    private static void lifecycle(ClusterFixture cluster) throws InterruptedException {
        try {
            create(cluster, "one");
            String claim = claims(cluster) + "/one";
            String volume = VOLUMES + "/" + cluster.unique("one");
            Expect.same(
                    cluster.unique("one"),
                    cluster.get(claim).ok().at("/spec/volumeName").asString(),
                    "the claim's volume");
            Expect.same(1, count(cluster, VOLUMES), "the number of volumes");
            Expect.same(
                    1, count(cluster, "/api/v1/persistentvolumeclaims"), "the number of claims");
            for (String path : List.of(volume, claim)) {
                cluster.patch(path, "{\"metadata\": {\"labels\": {\"patched\": \"yes\"}}}").ok();
                JsonNode updated =
                        cluster.update(
                                path,
                                object ->
                                        object.withObject("/metadata/labels")
                                                .put("updated", "yes"));
                JsonNode labels = updated.at("/metadata/labels");
                Expect.that(labels.has("patched") && labels.has("updated"), "both labels", labels);
            }
            cluster.delete(claim).ok();
            ClusterFixture.await("the claim is gone", () -> cluster.get(claim).code() == 404);
            cluster.delete(volume).ok();
            ClusterFixture.await("the volume is gone", () -> cluster.get(volume).code() == 404);
            create(cluster, "two");
            cluster.delete(claims(cluster) + selector(cluster)).ok();
            ClusterFixture.await("no claim is left", () -> count(cluster, claims(cluster)) == 0);
            cluster.delete(VOLUMES + selector(cluster)).ok();
            ClusterFixture.await("no volume is left", () -> count(cluster, VOLUMES) == 0);
        } finally {
            cluster.delete(claims(cluster) + selector(cluster));
            cluster.delete(VOLUMES + selector(cluster));
        }
    }

    private static int count(ClusterFixture cluster, String path) {
        return cluster.get(path + selector(cluster)).ok().path("items").size();
    }

    private static void status(ClusterFixture cluster) throws InterruptedException {
        try {
            create(cluster, "one");
            String claim = claims(cluster) + "/one/status";
            String volume = VOLUMES + "/" + cluster.unique("one") + "/status";
            Expect.same("Bound", cluster.get(volume).ok().at("/status/phase").asString(), "phase");
            condition(cluster, claim);
            // Patch the volume's status.message and status.reason, because the PV controller would
            // overwrite any other status field.
            JsonNode patched =
                    cluster.patch(
                                    volume,
                                    "{\"status\": {\"message\": \"patched\", \"reason\":"
                                            + " \"Test\"}}")
                            .ok();
            Expect.same("patched", patched.at("/status/message").asString(), "the message");
            JsonNode updated =
                    cluster.update(
                            volume,
                            object -> object.withObject("/status").put("message", "updated"));
            Expect.same("updated", updated.at("/status/message").asString(), "the message");
        } finally {
            cluster.delete(claims(cluster) + selector(cluster));
            cluster.delete(VOLUMES + selector(cluster));
        }
    }

    private static void condition(ClusterFixture cluster, String claim)
            throws InterruptedException {
        JsonNode patched =
                cluster.patch(
                                claim,
                                """
                                {"status": {"conditions": [{"type": "StatusPatched", "status": "True", "reason": "Test", "message": "text"}]}}
                                """)
                        .ok();
        Expect.that(
                PodFixtures.hasCondition(patched, "StatusPatched", "True"),
                "the condition",
                patched);
        JsonNode updated =
                cluster.update(
                        claim,
                        object ->
                                object.withObject("/status")
                                        .putArray("conditions")
                                        .addObject()
                                        .put("type", "StatusUpdated")
                                        .put("status", "True"));
        Expect.that(
                PodFixtures.hasCondition(updated, "StatusUpdated", "True"),
                "the condition",
                updated);
    }

    /** Checks the API for Pods with inline CSI volumes. The Pods are never scheduled. */
    private static void inline(ClusterFixture cluster) throws InterruptedException {
        String driver = cluster.unique("driver") + ".example.com";
        String drivers = "/apis/storage.k8s.io/v1/csidrivers";
        String volume =
                "{driver: %s, readOnly: true, volumeAttributes: {foo: bar}}".formatted(driver);
        try {
            cluster.create(
                    drivers,
                    "{metadata: {name: %s}, spec: {volumeLifecycleModes: [Ephemeral]}}"
                            .formatted(driver));
            for (String name : List.of("one", "two")) {
                PodFixtures.create(
                        cluster,
                        name,
                        "inline",
                        """
                        {nodeSelector: {conformance: nowhere}, terminationGracePeriodSeconds: 0,
                         containers: [{name: main, image: 'nginx:1.27', volumeMounts: [{name: inline, mountPath: /inline}]}],
                         volumes: [{name: inline, csi: %s}]}
                        """
                                .formatted(volume));
            }
            JsonNode found =
                    cluster.get(
                                    "/api/v1/pods?fieldSelector=metadata.namespace%3D"
                                            + cluster.namespace())
                            .ok()
                            .path("items");
            Expect.same(
                    List.of("one", "two"), JsonTrees.strings(found, "/metadata/name"), "the Pods");
            JsonNode read = cluster.get(PodFixtures.path(cluster, "one")).ok();
            Expect.same(
                    JsonTrees.tree(
                            "{\"driver\": \"%s\", \"readOnly\": true, \"volumeAttributes\": {\"foo\": \"bar\"}}"
                                    .formatted(driver)),
                    read.at("/spec/volumes/0/csi"),
                    "the volume");
            cluster.patch(
                            PodFixtures.path(cluster, "one"),
                            "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}")
                    .ok();
            cluster.delete(PodFixtures.path(cluster, "one")).ok();
            PodFixtures.awaitDeleted(cluster, "one");
            cluster.delete(cluster.core("pods") + "?labelSelector=app%3Dinline").ok();
            PodFixtures.awaitDeleted(cluster, "two");
        } finally {
            cluster.delete(drivers + "/" + driver);
        }
    }
}
