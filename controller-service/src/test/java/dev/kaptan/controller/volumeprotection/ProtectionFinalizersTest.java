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
        assertThat(ProtectionFinalizers.wanted(claim(false, OTHER), ProtectionFinalizers.OF_CLAIMS, false))
                .containsExactly(OTHER, ProtectionFinalizers.OF_CLAIMS);
        assertThat(
                        ProtectionFinalizers.wanted(
                                claim(false, ProtectionFinalizers.OF_CLAIMS), ProtectionFinalizers.OF_CLAIMS, false))
                .isNull();
    }

    @Test
    void letsADeletedClaimGoOnceNoPodUsesIt() {
        var deleted = claim(true, ProtectionFinalizers.OF_CLAIMS, OTHER);
        assertThat(ProtectionFinalizers.wanted(deleted, ProtectionFinalizers.OF_CLAIMS, true)).isNull();
        assertThat(ProtectionFinalizers.wanted(deleted, ProtectionFinalizers.OF_CLAIMS, false)).containsExactly(OTHER);
        assertThat(ProtectionFinalizers.wanted(claim(true, OTHER), ProtectionFinalizers.OF_CLAIMS, false)).isNull();
    }

    @Test
    void countsPodsThatHaveANode() {
        assertThat(ProtectionFinalizers.isUsed(claim(true), List.of(pod("n", "c")))).isTrue();
        assertThat(ProtectionFinalizers.isUsed(claim(true), List.of(pod(null, "c"), pod("n", "d"))))
                .isFalse();
    }
}
