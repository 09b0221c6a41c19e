package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.PemBlock;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The strategy for ClusterTrustBundles (KEP-3257). */
public final class ClusterTrustBundleStrategy implements KindStrategy {

    private static final String BUNDLE = "spec.trustBundle";
    private static final String OMITTED = "<value omitted>";
    private static final int MAX_BUNDLE_BYTES = 1024 * 1024;

    /** Returns the errors of a bundle's name, which starts with its signer's name if it has one. */
    public static List<String> validateName(String name, String signer) {
        if (signer.isEmpty()) {
            return name.contains(":")
                    ? List.of(
                            "ClusterTrustBundle without signer name must not have \":\" in its"
                                    + " name")
                    : NameValidation.dnsSubdomain(name);
        }
        String prefix = signer.replace('/', ':') + ":";
        return name.startsWith(prefix)
                ? NameValidation.dnsSubdomain(name.substring(prefix.length()))
                : List.of(
                        "ClusterTrustBundle for signerName %s must be named with prefix %s"
                                .formatted(signer, prefix));
    }

    /** The other rules depend on the signer. */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode bundle) {
        var errors = new FieldErrors();
        String name = Json.text(bundle, "metadata", "name");
        String signer = Json.text(bundle, "spec", "signerName");
        if (!name.isEmpty()) {
            errors.invalid("metadata.name", name, validateName(name, signer));
        }
        if (!signer.isEmpty()) {
            SignerNameValidation.validate("spec.signerName", signer, errors);
        }
        errors.addAll(validateAnchors(Json.text(bundle, "spec", "trustBundle")));
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode bundle, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(bundle));
        String signer = Json.text(bundle, "spec", "signerName");
        if (!signer.equals(Json.text(old, "spec", "signerName"))) {
            errors.immutable("spec.signerName", signer);
        }
        return errors.causes();
    }

    private static List<Cause> validateAnchors(String pem) {
        var errors = new FieldErrors();
        if (pem.length() > MAX_BUNDLE_BYTES) {
            errors.tooLong(BUNDLE, MAX_BUNDLE_BYTES);
            return errors.causes();
        }
        List<PemBlock> blocks = PemBlock.parseAll(pem);
        for (int i = 0; i < blocks.size(); i++) {
            String problem = problem(blocks.get(i));
            if (problem != null) {
                errors.invalid(BUNDLE, OMITTED, "entry " + i + " " + problem);
            }
        }
        if (blocks.isEmpty()) {
            errors.invalid(BUNDLE, OMITTED, "at least one trust anchor must be provided");
        } else if (errors.isEmpty()) {
            reportDuplicates(blocks, errors);
        }
        return errors.causes();
    }

    private static @Nullable String problem(PemBlock block) {
        if (!block.type().equals(PemBlock.CERTIFICATE)) {
            return "has bad block type: " + block.type();
        }
        if (block.hasHeaders()) {
            return "has PEM block headers";
        }
        X509Certificate certificate = block.certificate();
        if (certificate == null) {
            return "does not parse as X.509";
        }
        return certificate.getBasicConstraints() < 0 ? "does not have the CA bit set" : null;
    }

    private static void reportDuplicates(List<PemBlock> blocks, FieldErrors errors) {
        var positions = new LinkedHashMap<PemBlock, List<String>>();
        for (int i = 0; i < blocks.size(); i++) {
            positions
                    .computeIfAbsent(blocks.get(i), first -> new ArrayList<>())
                    .add(String.valueOf(i));
        }
        for (List<String> indices : positions.values()) {
            if (indices.size() > 1) {
                errors.invalid(
                        BUNDLE,
                        OMITTED,
                        "duplicate trust anchor (indices [%s])"
                                .formatted(String.join(" ", indices)));
            }
        }
    }
}
