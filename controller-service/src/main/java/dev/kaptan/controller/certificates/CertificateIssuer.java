package dev.kaptan.controller.certificates;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.service.certificate.CertificateRequest;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;

/**
 * Signs requests as upstream's signers do. It is separate from the CA, so that a start loads little
 * of Bouncy Castle, whose signed jars cannot be in the AOT cache.
 */
record CertificateIssuer(ClusterSigningCa authority) {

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
                                    authority.certificate().getSubjectX500Principal().getEncoded()),
                            new BigInteger(Long.SIZE * 2 - 1, authority.random()),
                            Date.from(now.minus(BACKDATE)),
                            Date.from(notAfter(requested, now)),
                            request.subject(),
                            request.publicKey());
            addExtensions(builder, request, X509Usages.of(usages));
            var signer =
                    new JcaContentSignerBuilder(authority.signatureAlgorithm())
                            .build(authority.key());
            return PemBlock.of(PemBlock.CERTIFICATE, builder.build(signer).getEncoded()).text();
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign: " + e.getMessage(), e);
        }
    }

    private Instant notAfter(Duration requested, Instant now) {
        Duration lifetime =
                requested.compareTo(authority.maxDuration()) > 0
                        ? authority.maxDuration()
                        : requested;
        lifetime = lifetime.compareTo(MIN_DURATION) < 0 ? MIN_DURATION : lifetime;
        Instant end =
                now.plus(lifetime.compareTo(SHORT_LIVED) < 0 ? lifetime : lifetime.minus(BACKDATE));
        Instant own = authority.certificate().getNotAfter().toInstant();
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
                        .createAuthorityKeyIdentifier(authority.certificate().getPublicKey()));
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
}
