package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import dev.kaptan.helpers.x509.SubjectKey.Algorithm;

import java.util.Set;

/**
 * What upstream's validation reads from a certificate request (RFC 2986).
 *
 * @param verifiable whether Go verifies signatures of this algorithm and key size
 */
public record ParsedRequest(SubjectKey key, AlternativeNames names, boolean verifiable) {
    private static final String EXTENSION_REQUEST = "2a864886f70d01090e";
    private static final int MIN_RSA_BITS = 1024;

    /** Ed25519, RSA-PSS, and RSA and ECDSA with SHA-1, SHA-256, SHA-384 and SHA-512. */
    private static final Set<String> SIGNATURES =
            Set.of(
                    "2b6570",
                    "2a864886f70d01010a",
                    "2a864886f70d010105",
                    "2a864886f70d01010b",
                    "2a864886f70d01010c",
                    "2a864886f70d01010d",
                    "2a8648ce3d0401",
                    "2a8648ce3d040302",
                    "2a8648ce3d040303",
                    "2a8648ce3d040304");

    /**
     * Parses a request in DER, without verifying its signature.
     *
     * @throws MalformedX509Exception if Go would reject it
     */
    public static ParsedRequest parse(byte[] der) {
        String problem = "malformed certificate request";
        var input = new Der(der);
        Der request = input.next(Der.SEQUENCE, problem);
        require(!input.hasNext(), "trailing data");
        Der signed = request.next(Der.SEQUENCE, problem);
        signed.smallInteger(Der.INTEGER, problem);
        DistinguishedName.check(signed.next(Der.SEQUENCE, problem), true);
        SubjectKey key = SubjectKey.read(signed);
        var extensions = new Extensions();
        Der attributes = signed.next(Der.CONSTRUCTED, problem);
        while (attributes.hasNext()) {
            Der attribute = attributes.next(Der.SEQUENCE, problem);
            if (attribute.oid(problem).equals(EXTENSION_REQUEST)) {
                extensions.read(attribute.next(Der.SET, problem));
            }
        }
        boolean known = SIGNATURES.contains(request.next(Der.SEQUENCE, problem).oid(problem));
        return new ParsedRequest(
                key,
                extensions.alternativeNames(),
                known && (key.algorithm() != Algorithm.RSA || key.bits() >= MIN_RSA_BITS));
    }
}
