package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.MalformedX509Exception;
import dev.kaptan.helpers.x509.ParsedCertificate;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The strategy for ClusterTrustBundles (KEP-3257). */
public final class ClusterTrustBundleStrategy implements KindStrategy {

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
    public void validateCreate(Field bundle) {
        ObjectMetaValidation.validateGenerateName(
                bundle.get("metadata", "generateName"),
                prefix -> validateName(prefix, bundle.get("spec", "signerName").text()));
        Field signer = bundle.get("spec", "signerName");
        bundle.get("metadata", "name").checkIfNotEmpty(name -> validateName(name, signer.text()));
        if (!signer.isEmpty()) {
            SignerNameValidation.validate(signer);
        }
        validateAnchors(bundle.get("spec", "trustBundle"));
    }

    @Override
    public void validateUpdate(Field bundle, Field old) {
        validateCreate(bundle);
        bundle.get("spec", "signerName")
                .or("")
                .requireUnchanged(old.get("spec", "signerName").or(""));
    }

    private static void validateAnchors(Field pem) {
        if (pem.text().length() > MAX_BUNDLE_BYTES) {
            pem.tooLong(MAX_BUNDLE_BYTES);
            return;
        }
        int before = pem.errorCount();
        List<PemBlock> blocks = PemBlock.parseAll(pem.text());
        for (int i = 0; i < blocks.size(); i++) {
            String problem = problem(blocks.get(i));
            if (problem != null) {
                pem.invalid(OMITTED, "entry " + i + " " + problem);
            }
        }
        if (blocks.isEmpty()) {
            pem.invalid(OMITTED, "at least one trust anchor must be provided");
        } else if (pem.errorCount() == before) {
            reportDuplicates(blocks, pem);
        }
    }

    private static @Nullable String problem(PemBlock block) {
        if (!block.type().equals(PemBlock.CERTIFICATE)) {
            return "has bad block type: " + block.type();
        }
        if (block.hasHeaders()) {
            return "has PEM block headers";
        }
        try {
            return ParsedCertificate.parse(block.content()).isAuthority()
                    ? null
                    : "does not have the CA bit set";
        } catch (MalformedX509Exception malformed) {
            return "does not parse as X.509";
        }
    }

    private static void reportDuplicates(List<PemBlock> blocks, Field pem) {
        var positions = new LinkedHashMap<PemBlock, List<String>>();
        for (int i = 0; i < blocks.size(); i++) {
            positions
                    .computeIfAbsent(blocks.get(i), first -> new ArrayList<>())
                    .add(String.valueOf(i));
        }
        for (List<String> indices : positions.values()) {
            if (indices.size() > 1) {
                pem.invalid(
                        OMITTED,
                        "duplicate trust anchor (indices [%s])"
                                .formatted(String.join(" ", indices)));
            }
        }
    }
}
