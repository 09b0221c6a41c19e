package dev.kaptan.controller.certificates;

import dev.kaptan.service.certificate.CertificateRequest;

import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.io.IOException;
import java.io.Reader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;

/**
 * The cluster's certificate authority, which signs requests as upstream's signers do.
 *
 * @param maxDuration the validity of certificates that do not request a shorter one
 */
public record ClusterSigningCa(
        X509Certificate certificate, PrivateKey key, Duration maxDuration, SecureRandom random) {

    /** How far certificates are backdated, to allow for clock skew. */
    private static final Duration BACKDATE = Duration.ofMinutes(5);

    /** Below this lifetime, backdating a certificate does not also move its expiry earlier. */
    private static final Duration SHORT_LIVED = Duration.ofHours(8);

    private static final Duration MIN_DURATION = Duration.ofMinutes(10);

    private static final List<Integer> NAMES =
            List.of(
                    GeneralName.dNSName,
                    GeneralName.rfc822Name,
                    GeneralName.iPAddress,
                    GeneralName.uniformResourceIdentifier);

    /**
     * Reads a CA.
     *
     * @param certificate the PEM file of the certificate
     * @param key the PEM file of its private key
     * @throws IOException naming the unusable file
     */
    public static ClusterSigningCa read(
            Path certificate, Path key, Duration maxDuration, SecureRandom random)
            throws IOException {
        var authority =
                new ClusterSigningCa(certificate(certificate), key(key), maxDuration, random);
        if (!authority.keyMatchesCertificate()) {
            throw new IOException(key + " is not the key of " + certificate);
        }
        return authority;
    }

    private static X509Certificate certificate(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(in);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains no certificate in PEM form", e);
        }
    }

    private static PrivateKey key(Path file) throws IOException {
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.US_ASCII);
                var parser = new PEMParser(reader)) {
            var converter = new JcaPEMKeyConverter();
            return switch (parser.readObject()) {
                case PEMKeyPair pair -> converter.getKeyPair(pair).getPrivate();
                case PrivateKeyInfo info -> converter.getPrivateKey(info);
                case null, default ->
                        throw new IOException(file + " contains no private key in PEM form");
            };
        }
    }

    private boolean keyMatchesCertificate() {
        try {
            var signature = Signature.getInstance(algorithm());
            signature.initSign(key);
            signature.update(certificate.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException differentKinds) {
            return false;
        }
    }

    private String algorithm() {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
    }

    /**
     * Signs a request. The caller must have validated it.
     *
     * @param requested the requested validity, capped by the CA's maximum
     * @return the certificate as PEM
     */
    String sign(CertificateRequest request, List<String> usages, Duration requested, Instant now) {
        try {
            var builder =
                    new X509v3CertificateBuilder(
                            X500Name.getInstance(
                                    certificate.getSubjectX500Principal().getEncoded()),
                            new BigInteger(Long.SIZE * 2 - 1, random),
                            Date.from(now.minus(BACKDATE)),
                            Date.from(notAfter(requested, now)),
                            request.subject(),
                            request.publicKey());
            addExtensions(builder, request, X509Usages.of(usages));
            var signer = new JcaContentSignerBuilder(algorithm()).build(key);
            return pem(builder.build(signer).getEncoded());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign: " + e.getMessage(), e);
        }
    }

    private Instant notAfter(Duration requested, Instant now) {
        Duration lifetime = requested.compareTo(maxDuration) > 0 ? maxDuration : requested;
        lifetime = lifetime.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : lifetime;
        Instant end =
                now.plus(lifetime.compareTo(SHORT_LIVED) < 0 ? lifetime : lifetime.minus(BACKDATE));
        Instant own = certificate.getNotAfter().toInstant();
        return end.isBefore(own) ? end : own;
    }

    private void addExtensions(
            X509v3CertificateBuilder builder, CertificateRequest request, X509Usages usages)
            throws IOException, GeneralSecurityException {
        if (usages.keyUsageBits() != 0) {
            builder.addExtension(Extension.keyUsage, true, usages.keyUsage());
        }
        if (!usages.purposes().isEmpty()) {
            builder.addExtension(Extension.extendedKeyUsage, false, usages.extendedKeyUsage());
        }
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils()
                        .createAuthorityKeyIdentifier(certificate.getPublicKey()));
        var names = new ArrayList<GeneralName>();
        NAMES.forEach(tag -> names.addAll(request.names(tag)));
        if (!names.isEmpty()) {
            boolean nameless = request.subject().getRDNs().length == 0;
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    nameless,
                    new GeneralNames(names.toArray(GeneralName[]::new)));
        }
    }

    private static String pem(byte[] der) {
        var lines =
                Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(der);
        return "-----BEGIN CERTIFICATE-----\n" + lines + "\n-----END CERTIFICATE-----\n";
    }
}
