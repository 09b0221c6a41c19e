package dev.kaptan.cluster.pki;

import dev.kaptan.cluster.pki.CertificateProfile.Usage;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X962NamedCurves;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;

/**
 * Builds and signs certificates. It is separate from the CA, so that a restart loads little of
 * Bouncy Castle, whose signed jars cannot be in the AOT cache.
 */
public final class X509Certificates {

    /** How far certificates are backdated, to allow for clock skew. */
    private static final Duration BACKDATE = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();

    private X509Certificates() {}

    public static X509Certificate selfSigned(String commonName, KeyPair pair, Instant now) {
        var subject = new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, commonName).build();
        return selfSigned(subject, pair, now);
    }

    /** Returns a new certificate for a self-signed CA's name and key. */
    public static X509Certificate renewed(CertificateAuthority authority, Instant now) {
        var old = authority.certificate();
        return selfSigned(
                X500Name.getInstance(old.getSubjectX500Principal().getEncoded()),
                new KeyPair(old.getPublicKey(), authority.key()),
                now);
    }

    private static X509Certificate selfSigned(X500Name subject, KeyPair pair, Instant now) {
        try {
            var extensions = new JcaX509ExtensionUtils();
            var builder =
                    builder(subject, subject, pair, now, CertificateAuthority.CA_VALIDITY)
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(
                                            KeyUsage.digitalSignature
                                                    | KeyUsage.keyCertSign
                                                    | KeyUsage.cRLSign))
                            .addExtension(
                                    Extension.subjectKeyIdentifier,
                                    false,
                                    extensions.createSubjectKeyIdentifier(pair.getPublic()));
            return sign(builder, pair.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create the CA " + subject, e);
        }
    }

    static X509Certificate signedBy(
            CertificateAuthority authority, CertificateProfile profile, KeyPair pair, Instant now) {
        var certificate = authority.certificate();
        var issuer = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        try {
            var extensions = new JcaX509ExtensionUtils();
            var builder =
                    builder(issuer, subject(profile), pair, now, CertificateAuthority.LEAF_VALIDITY)
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(false))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.digitalSignature))
                            .addExtension(Extension.extendedKeyUsage, false, purposes(profile))
                            .addExtension(
                                    Extension.authorityKeyIdentifier,
                                    false,
                                    extensions.createAuthorityKeyIdentifier(
                                            certificate.getPublicKey()));
            var names = alternativeNames(profile);
            if (names.length > 0) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(names));
            }
            return sign(builder, authority.key());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(
                    "cannot issue a certificate for " + profile.commonName(), e);
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, KeyPair pair, Instant now, Duration validity) {
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(127, RANDOM).setBit(126),
                Date.from(now.minus(BACKDATE)),
                Date.from(now.plus(validity)),
                subject,
                pair.getPublic());
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws OperatorCreationException, GeneralSecurityException {
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key);
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static X500Name subject(CertificateProfile profile) {
        var name = new X500NameBuilder(BCStyle.INSTANCE);
        profile.organizations().forEach(group -> name.addRDN(BCStyle.O, group));
        return name.addRDN(BCStyle.CN, profile.commonName()).build();
    }

    private static ExtendedKeyUsage purposes(CertificateProfile profile) {
        var purposes = new ArrayList<KeyPurposeId>();
        if (profile.usages().contains(Usage.SERVER)) {
            purposes.add(KeyPurposeId.id_kp_serverAuth);
        }
        if (profile.usages().contains(Usage.CLIENT)) {
            purposes.add(KeyPurposeId.id_kp_clientAuth);
        }
        return new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new));
    }

    private static GeneralName[] alternativeNames(CertificateProfile profile) {
        List<GeneralName> names = new ArrayList<>();
        profile.dnsNames().forEach(name -> names.add(new GeneralName(GeneralName.dNSName, name)));
        profile.addresses().forEach(ip -> names.add(new GeneralName(GeneralName.iPAddress, ip)));
        return names.toArray(GeneralName[]::new);
    }

    /** Computes the public key of a P-256 private key. */
    public static PublicKey publicKeyOf(ECPrivateKey key) throws GeneralSecurityException {
        var curve = X962NamedCurves.getByName("prime256v1");
        if (!curve.getN().equals(key.getParams().getOrder())) {
            throw new InvalidKeyException("the curve is not P-256");
        }
        var point = curve.getG().multiply(key.getS()).normalize();
        var w =
                new ECPoint(
                        point.getAffineXCoord().toBigInteger(),
                        point.getAffineYCoord().toBigInteger());
        return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(w, key.getParams()));
    }
}
