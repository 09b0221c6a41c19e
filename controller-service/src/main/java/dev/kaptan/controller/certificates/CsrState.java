package dev.kaptan.controller.certificates;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.ParsedCertificate;
import dev.kaptan.service.certificate.CertificateRequest;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestCondition;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The approval and signing state of a CertificateSigningRequest. */
record CsrState(CertificateSigningRequest request) {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    boolean hasCondition(String condition) {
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

    boolean isDecided() {
        return hasCondition("Approved") || hasCondition("Denied");
    }

    boolean needsSigning() {
        return hasCondition("Approved")
                && !hasCondition("Denied")
                && !hasCondition("Failed")
                && certificate().isEmpty();
    }

    /** Returns the issued certificate as base64-encoded PEM; empty until the request is signed. */
    private String certificate() {
        var status = request.getStatus();
        return status == null ? "" : Objects.requireNonNullElse(status.getCertificate(), "");
    }

    /** Returns the PKCS #10 request, which the API server has validated. */
    CertificateRequest parsedRequest() {
        return CertificateRequest.parse(
                Base64.getMimeDecoder().decode(request.getSpec().getRequest()));
    }

    /**
     * Returns when the CSR may be deleted, using upstream's deadlines. That is an hour after it was
     * issued, denied or failed, or when its certificate expires. A pending or approved but unsigned
     * CSR is kept for a day.
     */
    @Nullable Instant cleanupTime() {
        boolean issued = !certificate().isEmpty();
        return Stream.of(
                        conditions().isEmpty()
                                ? after(request.getMetadata().getCreationTimestamp(), DAY)
                                : null,
                        after("Approved", issued ? HOUR : DAY, conditions()),
                        after("Denied", HOUR, conditions()),
                        after("Failed", HOUR, conditions()),
                        issued && hasCondition("Approved") ? expiry() : null)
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

    /**
     * Returns the certificate's expiry; null if an external signer wrote something that is not a
     * certificate.
     */
    private @Nullable Instant expiry() {
        try {
            var pem =
                    new String(
                            Base64.getMimeDecoder().decode(certificate()),
                            StandardCharsets.US_ASCII);
            PemBlock leaf = PemBlock.first(pem, PemBlock.CERTIFICATE);
            return leaf == null ? null : ParsedCertificate.parse(leaf.content()).notAfter();
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }
}
