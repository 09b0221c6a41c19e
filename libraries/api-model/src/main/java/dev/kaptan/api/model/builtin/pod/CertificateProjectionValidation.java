package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.cluster.ClusterTrustBundleStrategy;
import dev.kaptan.api.model.builtin.cluster.PodCertificateRequestStrategy;
import dev.kaptan.api.model.builtin.cluster.SignerNameValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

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

    private final String volumePath;
    private final Set<String> files;
    private final FieldErrors errors;

    /**
     * @param files the paths of the volume's files so far, to which this class adds
     */
    CertificateProjectionValidation(String volumePath, Set<String> files, FieldErrors errors) {
        this.volumePath = volumePath;
        this.files = files;
        this.errors = errors;
    }

    void validate(JsonNode source, String path) {
        if (source.has("clusterTrustBundle")) {
            validateBundle(source.path("clusterTrustBundle"), path + ".clusterTrustBundle");
        }
        if (source.has("podCertificate")) {
            validateCertificate(source.path("podCertificate"), path + ".podCertificate");
        }
    }

    private void validateBundle(JsonNode bundle, String path) {
        if (bundle.has("name") && bundle.has("signerName")) {
            errors.invalidValue(path, bundle, "only one of name and signerName may be used");
        } else if (bundle.has("name")) {
            validateBundleName(bundle, path);
        } else if (bundle.has("signerName")) {
            SignerNameValidation.validate(
                    path + ".signerName", Json.text(bundle, "signerName"), errors);
            LabelSelectorValidation.validate(
                    bundle.path("labelSelector"), path + ".labelSelector", errors);
        } else {
            errors.required(path, "either name or signerName must be specified");
        }
        if (Json.text(bundle, "path").isEmpty()) {
            errors.required(path + ".path");
        } else {
            validateFile(Json.text(bundle, "path"), path + ".path");
        }
    }

    private void validateBundleName(JsonNode bundle, String path) {
        String name = Json.text(bundle, "name");
        if (name.isEmpty()) {
            errors.required(path + ".name", "must be a valid object name");
        }
        String signer = name.substring(0, Math.max(0, name.lastIndexOf(':'))).replace(':', '/');
        for (String problem : ClusterTrustBundleStrategy.validateName(name, signer)) {
            errors.invalid(path + ".name", name, "not a valid clustertrustbundlename: " + problem);
        }
        if (bundle.has("labelSelector")) {
            errors.invalidValue(
                    path + ".labelSelector",
                    bundle.path("labelSelector"),
                    "labelSelector must be unset if name is specified");
        }
    }

    private void validateCertificate(JsonNode certificate, String path) {
        SignerNameValidation.validate(
                path + ".signerName", Json.text(certificate, "signerName"), errors);
        PodCertificateRequestStrategy.validateUserAnnotations(
                certificate.path("userAnnotations"), path + ".userAnnotations", errors);
        String keyType = Json.text(certificate, "keyType");
        if (!KEY_TYPES.contains(keyType)) {
            errors.notSupported(path + ".keyType", keyType, KEY_TYPES);
        }
        if (certificate.has("maxExpirationSeconds")) {
            validateLifetime(certificate, path + ".maxExpirationSeconds");
        }
        List<String> fields =
                Stream.of("credentialBundlePath", "keyPath", "certificateChainPath")
                        .filter(field -> !Json.text(certificate, field).isEmpty())
                        .toList();
        fields.forEach(field -> validateFile(Json.text(certificate, field), path + "." + field));
        if (fields.isEmpty()) {
            errors.required(
                    path,
                    "specify at least one of credentialBundlePath, keyPath, and"
                            + " certificateChainPath");
        }
    }

    private void validateLifetime(JsonNode certificate, String path) {
        long seconds = certificate.path("maxExpirationSeconds").asLong(0);
        long min = PodCertificateRequestStrategy.MIN_LIFETIME_SECONDS;
        long max =
                PodCertificateRequestStrategy.maxLifetimeSeconds(
                        Json.text(certificate, "signerName"));
        if (seconds < min || seconds > max) {
            errors.invalid(
                    path,
                    seconds,
                    "if provided, maxExpirationSeconds must be "
                            + (seconds < min ? ">= " + min : "<= " + max));
        }
    }

    private void validateFile(String file, String path) {
        PodVolumeValidation.validateTargetPath(file, path, errors);
        if (!files.add(file)) {
            errors.invalid(volumePath, file, "conflicting duplicate paths");
        }
    }
}
