package dev.kaptan.service.certificate;

import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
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
    private static final String WRONG_BLOCK = "PEM block type must be " + PEM_TYPE;

    private final PKCS10CertificationRequest request;
    private final CertificateSubject identity;
    private final GeneralName[] names;

    private CertificateRequest(PKCS10CertificationRequest request) throws IOException {
        this.request = request;
        this.identity = CertificateSubject.of(new X500Principal(request.getSubject().getEncoded()));
        this.names = alternativeNames(request);
    }

    /**
     * Parses the first PEM block.
     *
     * @throws MalformedCsrException if the block is not a certificate request or its signature is
     *     invalid
     */
    public static CertificateRequest parse(byte[] pem) {
        PemObject block = firstBlock(pem);
        if (block == null || !block.getType().equals(PEM_TYPE)) {
            throw new MalformedCsrException(WRONG_BLOCK);
        }
        try {
            var request = new PKCS10CertificationRequest(block.getContent());
            verifySignature(request);
            requireStandardStringTypes(request.getSubject());
            return new CertificateRequest(request);
        } catch (IOException | IllegalArgumentException | IllegalStateException malformed) {
            throw new MalformedCsrException(
                    "the block holds no PKCS #10 request: " + malformed.getMessage());
        }
    }

    private static @Nullable PemObject firstBlock(byte[] pem) {
        var text = new String(pem, StandardCharsets.US_ASCII);
        try (var reader = new PemReader(new StringReader(text))) {
            return reader.readPemObject();
        } catch (IOException | RuntimeException malformed) {
            throw new MalformedCsrException(WRONG_BLOCK, malformed);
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
                                        || value instanceof ASN1PrintableString);
        if (!readable) {
            throw new MalformedCsrException(
                    "names in the subject must be of the type UTF8String or PrintableString");
        }
    }

    private static GeneralName[] alternativeNames(PKCS10CertificationRequest request) {
        Extensions extensions = request.getRequestedExtensions();
        var names =
                extensions == null
                        ? null
                        : GeneralNames.fromExtensions(
                                extensions,
                                org.bouncycastle.asn1.x509.Extension.subjectAlternativeName);
        return names == null ? new GeneralName[0] : names.getNames();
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
        return Arrays.stream(names).filter(name -> name.getTagNo() == tag).toList();
    }
}
