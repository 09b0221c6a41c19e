package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.cluster.ClusterTrustBundleStrategy;
import dev.kaptan.api.model.builtin.cluster.PodCertificateRequestStrategy;
import dev.kaptan.api.model.builtin.cluster.SignerNameValidation;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the {@code clusterTrustBundle} and {@code podCertificate} sources of one projected
 * volume.
 */
final class CertificateProjectionValidation {

    private static final List<String> KEY_TYPES =
            List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");

    private final Field volume;
    private final Set<String> files;

    /**
     * @param files the paths of the volume's files so far, to which this class adds
     */
    CertificateProjectionValidation(Field volume, Set<String> files) {
        this.volume = volume;
        this.files = files;
    }

    void validate(Field source) {
        if (source.has("clusterTrustBundle")) {
            validateBundle(source.get("clusterTrustBundle"));
        }
        if (source.has("podCertificate")) {
            validateCertificate(source.get("podCertificate"));
        }
    }

    private void validateBundle(Field bundle) {
        if (bundle.has("name") && bundle.has("signerName")) {
            bundle.invalid("only one of name and signerName may be used");
        } else if (bundle.has("name")) {
            validateBundleName(bundle);
        } else if (bundle.has("signerName")) {
            SignerNameValidation.validate(bundle.get("signerName"));
            LabelSelectorValidation.validate(bundle.get("labelSelector"));
        } else {
            bundle.required("either name or signerName must be specified");
        }
        bundle.get("path").require();
        validateFile(bundle.get("path"));
    }

    private static void validateBundleName(Field bundle) {
        Field field = bundle.get("name");
        field.require("must be a valid object name");
        String name = field.text();
        String signer = name.substring(0, Math.max(0, name.lastIndexOf(':'))).replace(':', '/');
        for (String problem : ClusterTrustBundleStrategy.validateName(name, signer)) {
            field.invalid("not a valid clustertrustbundlename: " + problem);
        }
        bundle.get("labelSelector")
                .invalidIf(
                        bundle.has("labelSelector"),
                        "labelSelector must be unset if name is specified");
    }

    private void validateCertificate(Field certificate) {
        SignerNameValidation.validate(certificate.get("signerName"));
        PodCertificateRequestStrategy.validateUserAnnotations(certificate.get("userAnnotations"));
        certificate.get("keyType").requireOneOf(KEY_TYPES);
        validateLifetime(certificate);
        List<Field> paths =
                Stream.of("credentialBundlePath", "keyPath", "certificateChainPath")
                        .map(certificate::get)
                        .toList();
        paths.forEach(this::validateFile);
        certificate.requiredIf(
                paths.stream().allMatch(Field::isEmpty),
                "specify at least one of credentialBundlePath, keyPath, and"
                        + " certificateChainPath");
    }

    private static void validateLifetime(Field certificate) {
        long min = PodCertificateRequestStrategy.MIN_LIFETIME_SECONDS;
        long max =
                PodCertificateRequestStrategy.maxLifetimeSeconds(
                        certificate.get("signerName").text());
        Field seconds = certificate.get("maxExpirationSeconds").or(min);
        String bound = seconds.number() < min ? ">= " + min : "<= " + max;
        seconds.requireBetween(min, max, "if provided, maxExpirationSeconds must be " + bound);
    }

    private void validateFile(Field file) {
        if (!file.isEmpty()) {
            PodVolumeValidation.validateTargetPath(file);
            file.reportedAt(volume)
                    .invalidIf(!files.add(file.text()), "conflicting duplicate paths");
        }
    }
}
