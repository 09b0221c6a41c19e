package dev.kaptan.controller.volumeprotection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class ProtectionFinalizersTest {
    private static final String OTHER = "example.com/other";

    private static PersistentVolumeClaim claim(boolean deleted, String... finalizers) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("c")
                .withDeletionTimestamp(deleted ? "2026-01-01T00:00:00Z" : null)
                .withFinalizers(finalizers)
                .endMetadata()
                .build();
    }

    private static Pod pod(String node, String claim) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("p")
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .addNewVolume()
                .withName("v")
                .withNewPersistentVolumeClaim(claim, false)
                .endVolume()
                .endSpec()
                .build();
    }

    @Test
    void protectsEveryClaimThatIsNotDeleted() {
        assertThat(
                        ProtectionFinalizers.desiredFinalizers(
                                claim(false, OTHER), ProtectionFinalizers.PVC_PROTECTION, false))
                .containsExactly(OTHER, ProtectionFinalizers.PVC_PROTECTION);
        assertThat(
                        ProtectionFinalizers.desiredFinalizers(
                                claim(false, ProtectionFinalizers.PVC_PROTECTION),
                                ProtectionFinalizers.PVC_PROTECTION,
                                false))
                .isNull();
    }

    @Test
    void releasesADeletedClaimOnceNoPodUsesIt() {
        var deleted = claim(true, ProtectionFinalizers.PVC_PROTECTION, OTHER);
        assertThat(
                        ProtectionFinalizers.desiredFinalizers(
                                deleted, ProtectionFinalizers.PVC_PROTECTION, true))
                .isNull();
        assertThat(
                        ProtectionFinalizers.desiredFinalizers(
                                deleted, ProtectionFinalizers.PVC_PROTECTION, false))
                .containsExactly(OTHER);
        assertThat(
                        ProtectionFinalizers.desiredFinalizers(
                                claim(true, OTHER), ProtectionFinalizers.PVC_PROTECTION, false))
                .isNull();
    }

    @Test
    void countsOnlyScheduledPods() {
        assertThat(ProtectionFinalizers.isUsed(claim(true), List.of(pod("n", "c")))).isTrue();
        assertThat(ProtectionFinalizers.isUsed(claim(true), List.of(pod(null, "c"), pod("n", "d"))))
                .isFalse();
    }
}
