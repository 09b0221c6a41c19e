package dev.kaptan.api.engine.admission.certificate;

import dev.kaptan.api.model.builtin.cluster.PodCertificateRequestStrategy;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.AlternativeNames;
import dev.kaptan.helpers.x509.MalformedX509Exception;
import dev.kaptan.helpers.x509.ParsedCertificate;
import dev.kaptan.helpers.x509.SubjectKey;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Validates the certificate and the times that a signer writes to a PodCertificateRequest, with
 * upstream's messages.
 */
record IssuedCertificateValidation(Field request) {

    private static final int MAX_CHAIN_BYTES = 100 * 1024;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);

    void validate(SubjectKey requestedKey, Instant now) {
        ParsedCertificate leaf = leaf();
        if (leaf == null) {
            return;
        }
        validateNames(leaf.names());
        if (!requestedKey.equals(leaf.key())) {
            chain().invalid("leaf certificate was not issued to the requested public key");
        }
        Instant notBefore = leaf.notBefore();
        Instant notAfter = leaf.notAfter();
        validateLifetime(Duration.between(notBefore, notAfter));
        requireTime(
                "notBefore",
                notBefore::equals,
                "must be set to the NotBefore time encoded in the leaf certificate");
        requireTime(
                "notAfter",
                notAfter::equals,
                "must be set to the NotAfter time encoded in the leaf certificate");
        requireTime(
                "beginRefreshAt",
                time -> !time.isBefore(notBefore.plus(REFRESH_MARGIN)),
                "must be at least 10 minutes after status.notBefore");
        if (!request.hasErrors()) {
            requireTime(
                    "beginRefreshAt",
                    time -> !time.isAfter(notAfter.minus(REFRESH_MARGIN)),
                    "must be at least 10 minutes before status.notAfter");
            requireTime(
                    "notBefore",
                    time -> Duration.between(time, now).abs().compareTo(MAX_CLOCK_SKEW) < 0,
                    "must be set to within 5 minutes of kube-apiserver's current time");
        }
    }

    /** Returns the first certificate, or null if the chain is invalid. */
    private @Nullable ParsedCertificate leaf() {
        chain().limitLength(MAX_CHAIN_BYTES);
        if (request.hasErrors()) {
            return null;
        }
        List<PemBlock> blocks = PemBlock.parseAll(chain().text());
        if (blocks.isEmpty()) {
            chain().or("")
                    .invalid("issued certificate chain must contain at least one certificate");
        }
        for (int i = 0; i < blocks.size() && !request.hasErrors(); i++) {
            if (!blocks.get(i).type().equals(PemBlock.CERTIFICATE)) {
                chain().invalid(
                                "issued certificate chain must consist entirely of CERTIFICATE PEM"
                                        + " blocks");
            } else if (parse(blocks.get(i)) == null) {
                chain().invalid(
                                (i == 0 ? "leaf" : "intermediate")
                                        + " certificate does not parse as valid X.509");
            }
        }
        return request.hasErrors() ? null : parse(blocks.getFirst());
    }

    private static @Nullable ParsedCertificate parse(PemBlock block) {
        try {
            return ParsedCertificate.parse(block.content());
        } catch (MalformedX509Exception malformed) {
            return null;
        }
    }

    private void validateNames(AlternativeNames names) {
        for (String name : names.of(AlternativeNames.DNS)) {
            if (name.isEmpty()) {
                chain().invalid(name, "leaf certificate should not contain empty DNSName");
            }
            if (name.contains("..")) {
                chain().invalid(name, "leaf certificate's DNSName should not contain '..'");
            }
            if (name.startsWith(".") || name.endsWith(".")) {
                chain().invalid(
                                name,
                                "leaf certificate's DNSName should not start or end with '.'");
            }
        }
        for (String address : names.of(AlternativeNames.EMAIL)) {
            if (!address.matches("[^@]+@[^@\\s]+")) {
                chain().invalid(
                                address,
                                "leaf certificate should not contain invalid EmailAddress");
            }
        }
    }

    private void validateLifetime(Duration lifetime) {
        long max = request.get("spec", "maxExpirationSeconds").number();
        if (lifetime.toSeconds() < PodCertificateRequestStrategy.MIN_LIFETIME_SECONDS) {
            chain().invalidValue(
                            lifetime.toSeconds(), "leaf certificate lifetime must be >= 1 hour");
        } else if (lifetime.toSeconds() > max) {
            chain().invalidValue(
                            lifetime.toSeconds(),
                            "leaf certificate lifetime must be <= spec.maxExpirationSeconds (%d)"
                                    .formatted(max));
        }
    }

    private void requireTime(String field, Predicate<Instant> valid, String otherwise) {
        Field time = request.get("status", field);
        time.require("must be present and consistent with the issued certificate");
        time.invalidIf(!time.isEmpty() && !valid.test(Instant.parse(time.text())), otherwise);
    }

    private Field chain() {
        return request.get("status", "certificateChain");
    }
}
