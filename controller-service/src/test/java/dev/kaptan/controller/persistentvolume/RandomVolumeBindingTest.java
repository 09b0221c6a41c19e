package dev.kaptan.controller.persistentvolume;

import static dev.kaptan.controller.persistentvolume.StorageModel.claim;
import static dev.kaptan.controller.persistentvolume.StorageModel.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Tests that, for any changes to claims and volumes, planning converges and no volume is bound to
 * two claims.
 */
class RandomVolumeBindingTest {
    private static final List<String> MODES =
            List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany");
    private static final int STATES = 2_000;

    @Seeded
    @Test
    void convergesToAnEmptyPlan() {
        for (long seed = 0; seed < Seeds.count(STATES); seed++) {
            var random = new SplittableRandom(seed);
            var model = new StorageModel();
            model.classes.put("standard", DirectoryStorageClass.standard());
            model.classes
                    .get("standard")
                    .getMetadata()
                    .setCreationTimestamp("2026-01-01T00:00:00Z");
            for (int i = 0; i < 12; i++) {
                change(model, random, i);
                if (random.nextInt(3) == 0) {
                    model.settle();
                    check(model, seed);
                }
            }
            model.settle();
            check(model, seed);
        }
    }

    private static void change(StorageModel model, SplittableRandom random, int i) {
        switch (random.nextInt(6)) {
            case 0, 1 -> model.add(newVolume(random, "v" + i).build());
            case 2, 3 -> {
                var fresh = claim("c" + i, size(random), mode(random));
                if (random.nextBoolean()) {
                    fresh.editSpec().withStorageClassName("standard").endSpec();
                    fresh.editMetadata()
                            .addToAnnotations(StorageAnnotations.SELECTED_NODE, "n")
                            .endMetadata();
                } else if (random.nextInt(4) == 0) {
                    fresh.editSpec().withVolumeName("v" + random.nextInt(12)).endSpec();
                }
                model.add(fresh.build());
            }
            case 4 -> model.delete("c" + random.nextInt(12));
            default -> model.volumes.remove("v" + random.nextInt(12));
        }
    }

    private static PersistentVolumeBuilder newVolume(SplittableRandom random, String name) {
        var fresh = volume(name, size(random), mode(random));
        fresh.editSpec()
                .withPersistentVolumeReclaimPolicy(random.nextBoolean() ? "Delete" : "Retain")
                .endSpec();
        if (random.nextInt(4) == 0) {
            fresh.editSpec()
                    .withNewClaimRef()
                    .withNamespace("ns")
                    .withName("c" + random.nextInt(12))
                    .endClaimRef()
                    .endSpec();
        }
        return fresh;
    }

    private static String size(SplittableRandom random) {
        return 1 + random.nextInt(4) + "Gi";
    }

    private static String mode(SplittableRandom random) {
        return MODES.get(random.nextInt(MODES.size()));
    }

    private static void check(StorageModel model, long seed) {
        var taken = new HashSet<String>();
        for (var claim : model.claims.values()) {
            if (PvcBindingPlanner.phase(claim).equals("Bound")) {
                var volume = model.volumes.get(claim.getSpec().getVolumeName());
                assertThat(volume).as("seed %d, %s", seed, claim).isNotNull();
                assertThat(PersistentVolumeMatcher.isReservedFor(volume, claim))
                        .as("seed %d", seed)
                        .isTrue();
                if (StorageClasses.annotation(claim, StorageAnnotations.BOUND_BY_CONTROLLER)
                        != null) {
                    assertThat(PersistentVolumeMatcher.capacity(volume))
                            .as("seed %d", seed)
                            .isGreaterThanOrEqualTo(PersistentVolumeMatcher.requestedBytes(claim));
                }
                assertThat(taken.add(volume.getMetadata().getName())).as("seed %d", seed).isTrue();
            }
        }
        for (var volume : model.volumes.values()) {
            if (PersistentVolumePlanner.phase(volume).equals("Bound")) {
                assertThat(taken).as("seed %d", seed).contains(volume.getMetadata().getName());
            }
        }
    }
}
