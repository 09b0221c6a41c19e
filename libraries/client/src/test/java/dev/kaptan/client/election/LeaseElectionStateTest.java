package dev.kaptan.client.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class LeaseElectionStateTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final LeaseElectionState election =
            new LeaseElectionState(LeaderElectionSettings.upstream("kube-system", "controllers", "one"));

    /** {@code kubectl patch lease controllers -p '{"spec":null}'} has others lead. */
    @Test
    void aLeaseWithoutASpecIsFree() {
        var cleared = new LeaseBuilder().withNewMetadata().withName("l").endMetadata().build();
        assertThat(election.mayHold(cleared, NOW)).isTrue();
        assertThat(election.held(cleared, NOW).getSpec().getHolderIdentity()).isEqualTo("one");
    }

    @Test
    void countsFromZeroAgainAfterTheGreatestNumberOfTransitions() {
        var old =
                new LeaseBuilder()
                        .withNewSpec()
                        .withLeaseTransitions(Integer.MAX_VALUE)
                        .endSpec()
                        .build();
        assertThat(election.held(old, NOW).getSpec().getLeaseTransitions()).isZero();
    }
}
