package dev.kaptan.service.certificate;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.x509.AlternativeNames;
import dev.kaptan.helpers.x509.ParsedRequest;

import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import javax.security.auth.x500.X500Principal;

/**
 * A certificate request (PKCS #10, <a href="https://www.rfc-editor.org/rfc/rfc2986">RFC 2986</a>)
 * whose self-signature has been verified.
 */
public final class CertificateRequest {

    private static final String PEM_TYPE = "CERTIFICATE REQUEST";

    private final PKCS10CertificationRequest request;
    private final CertificateSubject identity;
    private final AlternativeNames names;

    private CertificateRequest(PKCS10CertificationRequest request, AlternativeNames names)
            throws IOException {
        this.request = request;
        this.identity = CertificateSubject.of(new X500Principal(request.getSubject().getEncoded()));
        this.names = names;
    }

    /**
     * Parses the first PEM block.
     *
     * @throws MalformedCsrException if the block is not a certificate request or its signature is
     *     invalid
     */
    public static CertificateRequest parse(byte[] pem) {
        List<PemBlock> blocks = PemBlock.parseAll(new String(pem, StandardCharsets.US_ASCII));
        if (blocks.isEmpty() || !blocks.getFirst().type().equals(PEM_TYPE)) {
            throw new MalformedCsrException("PEM block type must be " + PEM_TYPE);
        }
        return of(blocks.getFirst().content());
    }

    /** Like {@link #parse}, for a request in DER. */
    public static CertificateRequest of(byte[] der) {
        try {
            var parsed = ParsedRequest.parse(der);
            if (!parsed.verifiable()) {
                throw new MalformedCsrException(
                        "the signature's algorithm or key size is not supported");
            }
            var request = new PKCS10CertificationRequest(der);
            verifySignature(request);
            requireStandardStringTypes(request.getSubject());
            return new CertificateRequest(request, parsed.names());
        } catch (MalformedCsrException invalid) {
            throw invalid;
        } catch (IOException | IllegalArgumentException | IllegalStateException malformed) {
            throw new MalformedCsrException(
                    "the block holds no PKCS #10 request: " + malformed.getMessage());
        }
    }

    private static void verifySignature(PKCS10CertificationRequest request) {
        try {
            var verifier =
                    new JcaContentVerifierProviderBuilder()
                            .build(request.getSubjectPublicKeyInfo());
            if (!request.isSignatureValid(verifier)) {
                throw new MalformedCsrException(
                        "the signature was not made with the key of the request");
            }
        } catch (OperatorCreationException | PKCSException unusable) {
            throw new MalformedCsrException(
                    "the signature cannot be checked: " + unusable.getMessage());
        }
    }

    /**
     * Rejects string encodings that RFC 5280 disallows, because programs decode them
     * inconsistently.
     */
    private static void requireStandardStringTypes(X500Name subject) {
        boolean readable =
                Arrays.stream(subject.getRDNs())
                        .flatMap(part -> Arrays.stream(part.getTypesAndValues()))
                        .filter(each ->
                                each.getType().equals(BCStyle.CN)
                                        || each.getType().equals(BCStyle.O))
                        .map(AttributeTypeAndValue::getValue)
                        .allMatch(value ->
                                value instanceof ASN1UTF8String
                                        || value instanceof ASN1PrintableString
                                        || value instanceof ASN1IA5String);
        if (!readable) {
            throw new MalformedCsrException(
                    "names in the subject must be of the type IA5String, UTF8String or"
                            + " PrintableString");
        }
    }

    /** Returns the subject exactly as it appears in the request. */
    public X500Name subject() {
        return request.getSubject();
    }

    /** Returns the public key to be certified. */
    public SubjectPublicKeyInfo publicKey() {
        return request.getSubjectPublicKeyInfo();
    }

    /** Returns the common names and organizations of the subject. */
    public CertificateSubject identity() {
        return identity;
    }

    /**
     * Returns the subject alternative names of one type.
     *
     * @param tag the type, such as {@link GeneralName#dNSName}
     */
    public List<GeneralName> names(int tag) {
        return names.of(tag).stream()
                .map(name ->
                        tag == GeneralName.iPAddress
                                ? new GeneralName(
                                        tag,
                                        new DEROctetString(
                                                name.getBytes(StandardCharsets.ISO_8859_1)))
                                : new GeneralName(tag, name))
                .toList();
    }
}
