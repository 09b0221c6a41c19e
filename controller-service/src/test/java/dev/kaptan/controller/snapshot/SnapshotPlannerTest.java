package dev.kaptan.controller.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.crd.BundledCrdInstaller;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

class SnapshotPlannerTest {
    private static final String CLAIM = "persistentVolumeClaimName";
    private static final String CONTENT = "volumeSnapshotContentName";

    private final SnapshotModel model = new SnapshotModel();

    private List<String> finalizersOf(String claim) {
        return model.claims.get(claim).getMetadata().getFinalizers();
    }

    private String message(String snapshot) {
        return String.valueOf(model.field(snapshot, "status", "error", "message"));
    }

    @Test
    void takesASnapshotWithTheDefaultClassAndReportsItsStatus() {
        model.claim("c", true);
        model.snapshot("s", null, CLAIM, "c");
        model.nodeResponds = false;
        model.settle();
        assertThat(finalizersOf("c"))
                .as("while it is copied")
                .contains(SnapshotApiConstants.PVC_FINALIZER);
        assertThat(model.field("s", "status", "readyToUse")).isEqualTo(false);
        model.nodeResponds = true;
        model.settle();
        assertThat(model.field("s", "spec", "volumeSnapshotClassName")).isEqualTo("standard");
        assertThat(model.field("s", "status", "readyToUse")).isEqualTo(true);
        assertThat(model.field("s", "status", "restoreSize")).isEqualTo("1Gi");
        assertThat(model.field("s", "status", "creationTime")).isEqualTo("2026-01-01T12:00:00Z");
        assertThat(finalizersOf("c")).containsExactly("kubernetes.io/pvc-protection");
        assertThat(model.events)
                .containsExactly(
                        "CreatingSnapshot: Waiting for a snapshot ns/s to be created by the CSI"
                                + " driver.",
                        "SnapshotCreated: Snapshot ns/s was successfully created by the CSI"
                                + " driver.",
                        "SnapshotReady: Snapshot ns/s is ready to use.");
        assertThat(model.plan("s")).isEmpty();
    }

    @Test
    void reportsWhatIsMissingAndContinuesOnceItExists() {
        model.snapshot("s", "standard", CLAIM, "c");
        model.settle();
        assertThat(message("s")).endsWith("on API server: cannot get claim from snapshot");
        model.claim("c", false);
        model.now = model.now.plusSeconds(60);
        model.settle();
        assertThat(message("s"))
                .isEqualTo(
                        "Failed to create snapshot content with error failed to get input"
                            + " parameters to create snapshot s: \"the PVC c is not yet bound to a"
                            + " PV, will not attempt to take a snapshot\"");
        model.claim("c", true);
        model.settle();
        assertThat(model.field("s", "status", "readyToUse")).isEqualTo(true);
        assertThat(model.field("s", "status", "error")).isNull();

        model.snapshot("lost", "missing", CLAIM, "c");
        model.settle();
        assertThat(message("lost"))
                .isEqualTo(
                        "Failed to get snapshot class with error"
                            + " volumesnapshotclass.snapshot.storage.k8s.io \"missing\" not found");
        model.snapshotClass("second", NodeDirectoryClient.DRIVER, "Delete", true);
        model.snapshot("torn", null, CLAIM, "c");
        model.settle();
        assertThat(message("torn")).endsWith("2 default snapshot classes were found");
    }

    @Test
    void deletesTheDataWithItsSnapshotOnlyUnderTheDeletePolicy() {
        model.snapshotClass("keep", NodeDirectoryClient.DRIVER, "Retain", false);
        model.claim("c", true);
        model.snapshot("goes", "standard", CLAIM, "c");
        model.snapshot("stays", "keep", CLAIM, "c");
        model.settle();
        assertThat(model.data).hasSize(2);
        model.restored.add("goes");
        model.delete(model.snapshots, "goes");
        model.delete(model.snapshots, "stays");
        model.settle();
        assertThat(model.snapshots).containsOnlyKeys("goes");
        assertThat(model.events)
                .contains("SnapshotDeletePending: Snapshot is being used to restore a PVC");
        assertThat(model.data).hasSize(2);
        model.restored.clear();
        model.nodeResponds = false;
        model.settle();
        assertThat(model.snapshots).as("while its data is there").containsOnlyKeys("goes");
        model.nodeResponds = true;
        model.settle();
        assertThat(model.snapshots).isEmpty();
        assertThat(model.contents).hasSize(1);
        assertThat(model.data).hasSize(1);
    }

    private void content(String name, String namespace) {
        var created =
                Map.of(
                        "metadata",
                        Map.of("name", name),
                        "spec",
                        Map.of(
                                "driver",
                                NodeDirectoryClient.DRIVER,
                                "deletionPolicy",
                                "Retain",
                                "source",
                                Map.of("snapshotHandle", "n1/old"),
                                "volumeSnapshotRef",
                                Map.of("namespace", namespace, "name", "s")));
        model.contents.put(name, new java.util.HashMap<>(created));
        model.contents.get(name).put("kind", "VolumeSnapshotContent");
        model.contents
                .get(name)
                .put(
                        "metadata",
                        new java.util.HashMap<>(Map.of("name", name, "resourceVersion", "1")));
    }

    /**
     * A user who may create snapshots in one namespace must not be able to read those of others.
     */
    @Test
    void bindsAPreProvisionedContentOnlyToTheSnapshotThatItNames() {
        content("theirs", "other");
        content("ours", "ns");
        model.snapshot("s", null, CONTENT, "theirs");
        model.settle();
        assertThat(message("s"))
                .isEqualTo("VolumeSnapshotContent [theirs] is bound to a different snapshot");
        assertThat(model.field("s", "status", "boundVolumeSnapshotContentName")).isNull();
        model.snapshots.clear();
        model.snapshot("s", null, CONTENT, "ours");
        model.settle();
        assertThat(model.field("s", "status", "readyToUse")).isEqualTo(true);
        model.snapshots.clear();
        model.snapshot("s", null, CONTENT, "ours");
        model.settle();
        assertThat(message("s")).as("another one of that name").contains("different snapshot");
    }

    @Test
    void leavesSnapshotsOfOtherDriversToTheirControllers() {
        model.snapshotClass("csi", "csi.example", "Delete", true);
        model.claim("c", true);
        model.volumes.get("pvc-c").getMetadata().getAnnotations().clear();
        for (var name : new String[] {"csi", null, "missing"}) {
            var snapshot = model.snapshot("s", name, CLAIM, "c");
            assertThat(model.plan("s")).isEmpty();
            SnapshotModel.metadata(snapshot)
                    .put("finalizers", List.of(SnapshotApiConstants.SNAPSHOT_AS_SOURCE_FINALIZER));
            SnapshotModel.metadata(snapshot).put("deletionTimestamp", "2026-01-01T12:00:00Z");
            assertThat(model.plan("s")).isEmpty();
        }
        model.snapshot("s", null, CLAIM, "nowhere");
        assertThat(model.plan("s")).as("whose it will be nobody knows").isEmpty();
    }

    @Test
    void neverRetakesALostSnapshot() {
        model.claim("c", true);
        model.snapshot("s", null, CLAIM, "c");
        model.settle();
        model.contents.clear();
        model.settle();
        assertThat(model.contents).isEmpty();
        assertThat(message("s")).isEqualTo("VolumeSnapshotContent is missing");
        assertThat(model.field("s", "status", "readyToUse")).isEqualTo(false);
    }

    /** Otherwise each controller's write would trigger the other. */
    @Test
    void keepsAnotherControllersErrorForAWhile() {
        var snapshot = model.snapshot("s", "standard", CLAIM, "c");
        var theirs = Map.of("message", "seen otherwise", "time", model.now.toString());
        snapshot.put("status", new java.util.HashMap<>(Map.of("error", theirs)));
        model.settle();
        assertThat(message("s")).isEqualTo("seen otherwise");
        assertThat(model.plan("s")).containsExactly(new SnapshotStep.Retry());
        model.now = model.now.plusSeconds(30);
        model.settle();
        assertThat(message("s")).contains("cannot get claim");
    }

    @Test
    void formatsQuantitiesAsUpstreamDoes() {
        assertThat(List.of(0L, 1L, 1000L, 1024L, 1536L, 1L << 30, 5L << 40))
                .extracting(SnapshotPlanner::quantity)
                .containsExactly("0", "1", "1000", "1Ki", "1536", "1Gi", "5Ti");
    }

    /** CEL rules in a schema would make every API server start load the CEL compiler. */
    @ParameterizedTest
    @ValueSource(strings = {"volumesnapshotclasses", "volumesnapshotcontents", "volumesnapshots"})
    void crdsHaveNoCelRules(String kind) {
        var definition =
                BundledCrdInstaller.read(
                        SnapshotApiConstants.class, kind, new KubernetesSerialization());
        assertThat(definition.getMetadata().getName()).isEqualTo(kind + ".snapshot.storage.k8s.io");
        assertThat(Serialization.asJson(definition)).doesNotContain("x-kubernetes-validations");
    }

    /** For any changes in any order, planning converges and nothing is leaked. */
    @Seeded
    @Test
    void leaksNothingForAnySequenceOfChanges() {
        for (int seed = 0; seed < Seeds.count(300); seed++) {
            var random = new SplittableRandom(seed);
            var world = new SnapshotModel();
            world.snapshotClass("keep", NodeDirectoryClient.DRIVER, "Retain", false);
            var done = new ArrayList<String>();
            for (int i = 0; i < 8; i++) {
                done.add(randomChange(world, random));
                if (random.nextInt(3) > 0) {
                    world.settle();
                }
            }
            world.nodeResponds = true;
            world.restored.clear();
            world.settle();
            for (var name : List.copyOf(world.snapshots.keySet())) {
                world.delete(world.snapshots, name);
            }
            world.settle();
            assertThat(world.snapshots).as("seed %s: %s", seed, done).isEmpty();
            assertThat(world.contents).as("seed %s: %s", seed, done).hasSize(world.data.size());
            assertThat(world.claims.values())
                    .as("seed %s: %s", seed, done)
                    .noneMatch(claim ->
                            claim.getMetadata()
                                    .getFinalizers()
                                    .contains(SnapshotApiConstants.PVC_FINALIZER));
        }
    }

    private static String randomChange(SnapshotModel world, SplittableRandom random) {
        var claim = "c" + random.nextInt(2);
        var snapshot = "s" + random.nextInt(3);
        int what = random.nextInt(6);
        switch (what) {
            case 0 -> {
                if (!world.claims.containsKey(claim)) {
                    world.claim(claim, random.nextBoolean());
                }
            }
            case 1, 2 -> {
                if (!world.snapshots.containsKey(snapshot)) {
                    var name = List.of("standard", "keep", "").get(random.nextInt(3));
                    world.snapshot(snapshot, name.isEmpty() ? null : name, CLAIM, claim);
                }
            }
            case 3 -> {
                if (world.snapshots.containsKey(snapshot)) {
                    world.delete(world.snapshots, snapshot);
                }
            }
            case 4 -> world.nodeResponds = !world.nodeResponds;
            default -> {
                if (!world.restored.remove(snapshot)) {
                    world.restored.add(snapshot);
                }
            }
        }
        return what + " " + claim + " " + snapshot;
    }
}
