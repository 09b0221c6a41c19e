package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.TokenSource;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class ProjectedTokenCacheTest {
    private static final Pod POD =
            new PodBuilder().withNewMetadata().withUid("1").endMetadata().build();

    private Instant now = Instant.EPOCH;
    private int requests;
    private RuntimeException rejection;
    private final ProjectedTokenCache tokens = new ProjectedTokenCache(this::issue, () -> now);

    private TokenSource.ServiceAccountToken issue(Pod pod, String audience, long seconds) {
        requests++;
        if (rejection != null) {
            throw rejection;
        }
        return new TokenSource.ServiceAccountToken("token", now, now.plusSeconds(seconds));
    }

    private void rejectWith(String cause) {
        rejection =
                new KubernetesClientException(
                        new StatusBuilder()
                                .withCode(403)
                                .withNewDetails()
                                .addNewCause()
                                .withReason(cause)
                                .endCause()
                                .endDetails()
                                .build());
    }

    private void assertRejectedThreeTimes() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> tokens.request(POD, null, 3600)).isSameAs(rejection);
        }
    }

    @Test
    void requestsOnlyOnceInATerminatingNamespace() {
        rejectWith("NamespaceTerminating");
        assertRejectedThreeTimes();
        assertThat(requests).isEqualTo(1);
    }

    @Test
    void aRunningPodKeepsItsTokenInATerminatingNamespace() {
        var token = tokens.request(POD, null, 3600);
        rejectWith("NamespaceTerminating");
        now = now.plusSeconds(3000);
        assertThat(tokens.request(POD, null, 3600)).isSameAs(token);
        assertThat(tokens.request(POD, null, 3600)).isSameAs(token);
        assertThat(requests).isEqualTo(2);
    }

    @Test
    void retriesAfterOtherRejections() {
        rejectWith("Other");
        assertRejectedThreeTimes();
        assertThat(requests).isEqualTo(3);
    }

    @Test
    void usesATokenThatCannotBeRenewedUntilItExpires() {
        var token = tokens.request(POD, null, 3600);
        rejectWith("Other");
        now = now.plusSeconds(3599);
        assertThat(tokens.request(POD, null, 3600)).isSameAs(token);
        now = now.plusSeconds(1);
        assertRejectedThreeTimes();
    }
}
