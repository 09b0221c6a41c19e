package dev.kaptan.controller.certificates;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.service.certificate.CertificateRequest;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** What has become of a CertificateSigningRequest. */
record CsrState(CertificateSigningRequest request) {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    boolean has(String condition) {
        return condition(condition) != null;
    }

    private @Nullable CertificateSigningRequestCondition condition(String type) {
        return conditions().stream()
                .filter(each -> type.equals(each.getType()))
                .findFirst()
                .orElse(null);
    }

    private List<CertificateSigningRequestCondition> conditions() {
        var status = request.getStatus();
        return status == null || status.getConditions() == null
                ? List.of()
                : status.getConditions();
    }

    boolean decided() {
        return has("Approved") || has("Denied");
    }

    boolean toBeSigned() {
        return has("Approved") && !has("Denied") && !has("Failed") && certificate().isEmpty();
    }

    /** Base64 of PEM; empty before it is signed. */
    private String certificate() {
        var status = request.getStatus();
        return status == null ? "" : Objects.requireNonNullElse(status.getCertificate(), "");
    }

    /** The PKCS #10 request; the API server has checked it. */
    CertificateRequest signedRequest() {
        return CertificateRequest.parse(
                Base64.getMimeDecoder().decode(request.getSpec().getRequest()));
    }

    /**
     * When the object has served its purpose, by upstream's times: an hour after a decision or
     * failure, a day after requests and approvals that nobody followed up, and with the
     * certificate.
     */
    @Nullable Instant end() {
        boolean issued = !certificate().isEmpty();
        return Stream.of(
                        conditions().isEmpty()
                                ? after(request.getMetadata().getCreationTimestamp(), DAY)
                                : null,
                        after("Approved", issued ? HOUR : DAY, conditions()),
                        after("Denied", HOUR, conditions()),
                        after("Failed", HOUR, conditions()),
                        issued && has("Approved") ? expiry() : null)
                .filter(Objects::nonNull)
                .min(Instant::compareTo)
                .orElse(null);
    }

    private static @Nullable Instant after(
            String type, Duration time, List<CertificateSigningRequestCondition> conditions) {
        return conditions.stream()
                .filter(each -> type.equals(each.getType()))
                .map(each -> after(each.getLastUpdateTime(), time))
                .filter(Objects::nonNull)
                .min(Instant::compareTo)
                .orElse(null);
    }

    private static @Nullable Instant after(@Nullable String start, Duration time) {
        var begin = ApiTimestamps.parse(start);
        return begin == null ? null : begin.plus(time);
    }

    /** When the certificate ends; null where a foreign signer wrote something that has no end. */
    private @Nullable Instant expiry() {
        try {
            var pem = new ByteArrayInputStream(Base64.getMimeDecoder().decode(certificate()));
            return CertificateFactory.getInstance("X.509").generateCertificate(pem)
                            instanceof X509Certificate certificate
                    ? certificate.getNotAfter().toInstant()
                    : null;
        } catch (CertificateException | IllegalArgumentException unreadable) {
            return null;
        }
    }
}
