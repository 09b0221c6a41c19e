package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.service.certificate.CertificateRequest;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCertificateProjectionBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequestStatusBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;

class PodCertificateStateTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final FakeCertificateSource source = new FakeCertificateSource();
    private final PodCertificateState state = new PodCertificateState(source);

    private PodCertificateState.Credentials at(int hours) {
        var pod = new PodBuilder().withNewMetadata().withNamespace("default").endMetadata().build();
        return state.credentials(
                pod,
                new PodCertificateProjectionBuilder().withKeyType("ED25519").build(),
                hour(hours));
    }

    private static Instant hour(int hours) {
        return START.plus(Duration.ofHours(hours));
    }

    /**
     * Responds to the newest request. The certificate is due for renewal two hours before its end.
     */
    private void respond(String outcome, int endHour) {
        source.requests
                .get(String.valueOf(source.created))
                .setStatus(
                        new PodCertificateRequestStatusBuilder()
                                .withConditions(
                                        new ConditionBuilder()
                                                .withType(outcome)
                                                .withReason("Why")
                                                .build())
                                .withCertificateChain(
                                        PemBlock.of(PemBlock.CERTIFICATE, new byte[endHour]).text())
                                .withBeginRefreshAt(hour(endHour - 2).toString())
                                .withNotAfter(hour(endHour).toString())
                                .build());
    }

    private PodCertificateState.Credentials issueFirst() {
        assertThatThrownBy(() -> at(0)).hasMessage("credential bundle is not issued yet");
        assertThatThrownBy(() -> at(0)).hasMessage("credential bundle is not issued yet");
        respond("Issued", 10);
        return at(0);
    }

    @Test
    void renewsWithANewKeyAndKeepsTheOldOneMeanwhile() {
        var first = issueFirst();
        assertThat(at(7)).isEqualTo(first);
        assertThat(source.created).isEqualTo(1);

        assertThat(at(8)).isEqualTo(first);
        respond("Issued", 20);

        assertThat(at(8).key()).isNotEqualTo(first.key());
        assertThat(source.created).isEqualTo(2);
    }

    @Test
    void reportsADeniedRenewalWhenTheCertificateHasExpired() {
        var first = issueFirst();
        at(8);
        respond("Denied", 20);

        assertThat(at(9)).isEqualTo(first);
        assertThatThrownBy(() -> at(10)).hasMessageContaining("permanently denied: reason=\"Why\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA3072", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"})
    @Tag("nightly")
    void theRequestOfEachKeyTypeHasAValidSignature(String type) throws Exception {
        String pem =
                PemBlock.of("CERTIFICATE REQUEST", PodKey.generate(type).certificateRequest())
                        .text();

        assertThat(
                        CertificateRequest.parse(pem.getBytes(StandardCharsets.US_ASCII))
                                .subject()
                                .getRDNs())
                .isEmpty();
    }
}
