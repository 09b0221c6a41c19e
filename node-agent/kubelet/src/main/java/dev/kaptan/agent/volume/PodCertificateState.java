package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.CertificateSource;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.helpers.PemBlock;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Requests and renews the certificate of one {@code podCertificate} source. Only the Pod's worker
 * uses it.
 */
final class PodCertificateState {

    /** A private key and its certificate chain, in PEM format. */
    record Credentials(String key, String chain, Instant refreshAt, Instant notAfter) {
        @Override
        public String toString() {
            return "credentials until " + notAfter;
        }
    }

    private record PendingRequest(String name, PodKey key) {}

    private final CertificateSource source;
    private @Nullable Credentials current;
    private @Nullable PendingRequest pending;

    PodCertificateState(CertificateSource source) {
        this.source = source;
    }

    /**
     * Advances the request or the renewal, and returns the newest credentials. A renewal that fails
     * is not reported while the old certificate is valid.
     *
     * @throws PodConfigException if there is no valid certificate
     */
    Credentials credentials(Pod pod, PodCertificateProjection projection, Instant now) {
        Credentials known = current;
        if (known != null && now.isBefore(known.refreshAt())) {
            return known;
        }
        try {
            current = issued(pod, projection);
            return current;
        } catch (PodConfigException | KubernetesClientException notIssued) {
            if (known != null && now.isBefore(known.notAfter())) {
                return known;
            }
            throw notIssued;
        }
    }

    private Credentials issued(Pod pod, PodCertificateProjection projection) {
        PendingRequest sent = pending;
        var request =
                sent == null
                        ? null
                        : source.certificateRequest(pod.getMetadata().getNamespace(), sent.name());
        if (sent == null || request == null) {
            pending = send(pod, projection);
            throw notIssuedYet();
        }
        var status = request.getStatus();
        if (status == null || status.getConditions().isEmpty()) {
            throw notIssuedYet();
        }
        var outcome = status.getConditions().getFirst();
        if (!outcome.getType().equals("Issued")) {
            throw PodConfigException.of(
                    "PodCertificateRequest was permanently %s: reason=\"%s\" message=\"%s\""
                            .formatted(
                                    outcome.getType().toLowerCase(Locale.ROOT),
                                    outcome.getReason(),
                                    outcome.getMessage()));
        }
        pending = null;
        String chain =
                PemBlock.parseAll(status.getCertificateChain()).stream()
                        .map(PemBlock::text)
                        .collect(Collectors.joining());
        return new Credentials(
                sent.key().privateKeyPem(),
                chain,
                Instant.parse(status.getBeginRefreshAt()),
                Instant.parse(status.getNotAfter()));
    }

    private PendingRequest send(Pod pod, PodCertificateProjection projection) {
        try {
            var key = PodKey.generate(projection.getKeyType());
            return new PendingRequest(
                    source.requestCertificate(pod, projection, key.certificateRequest()), key);
        } catch (GeneralSecurityException e) {
            throw PodConfigException.of("while generating keypair: " + e.getMessage());
        }
    }

    private static PodConfigException notIssuedYet() {
        return PodConfigException.of("credential bundle is not issued yet");
    }
}
