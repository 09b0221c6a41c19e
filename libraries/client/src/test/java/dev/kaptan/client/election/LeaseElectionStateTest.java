package dev.kaptan.client.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class LeaseElectionStateTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final LeaseElectionState election =
            new LeaseElectionState(
                    LeaderElectionSettings.upstream("kube-system", "controllers", "one"));

    /**
     * After {@code kubectl patch lease controllers -p '{"spec":null}'}, another candidate can
     * become leader.
     */
    @Test
    void aLeaseWithoutASpecIsFree() {
        var cleared = new LeaseBuilder().withNewMetadata().withName("l").endMetadata().build();
        assertThat(election.canAcquire(cleared, NOW)).isTrue();
        assertThat(election.acquiredOrRenewed(cleared, NOW).getSpec().getHolderIdentity())
                .isEqualTo("one");
    }

    @Test
    void transitionCountWrapsToZeroOnOverflow() {
        var old =
                new LeaseBuilder()
                        .withNewSpec()
                        .withLeaseTransitions(Integer.MAX_VALUE)
                        .endSpec()
                        .build();
        assertThat(election.acquiredOrRenewed(old, NOW).getSpec().getLeaseTransitions()).isZero();
    }
}
