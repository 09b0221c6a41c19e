package dev.kaptan.cli.pki;

import dev.kaptan.cli.pki.CertificateProfile.KeyType;

import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;

/**
 * Keys and certificates of a machine that joined a cluster. Keys are made here and never leave the
 * machine; the cluster signs requests for them.
 *
 * @param node name of the machine's node
 */
public record NodeCredentials(Path directory, String node) {

    private static final Duration RENEW_BEFORE = Duration.ofDays(30);

    /** What a certificate is for. */
    public enum CertificateUsage {
        /** To call the API server. */
        CLIENT,
        /** To be called by it. */
        SERVING
    }

    /**
     * A new key that waits for its certificate.
     *
     * @param request PKCS #10 as PEM
     */
    public record PendingCertificate(CertificateUsage purpose, KeyPair keys, String request) {}

    /** The cluster's CA. */
    public Path ca() {
        return directory.resolve("pki/ca.crt");
    }

    public Path certificate(CertificateUsage purpose) {
        return directory.resolve("pki/" + name(purpose) + ".crt");
    }

    public Path key(CertificateUsage purpose) {
        return directory.resolve("pki/" + name(purpose) + ".key");
    }

    private static String name(CertificateUsage purpose) {
        return switch (purpose) {
            case CLIENT -> "kubelet-client";
            case SERVING -> "kubelet";
        };
    }

    /** By which the agent calls the API server. */
    public Path kubeconfig() {
        return directory.resolve("kubelet.conf");
    }

    public void writeCa(String pem) throws IOException {
        PemFiles.write(ca(), pem);
    }

    /** Whether there is a certificate that lasts for a month more. */
    public boolean isCurrent(CertificateUsage purpose, Instant now) throws IOException {
        return isValid(purpose, now.plus(RENEW_BEFORE));
    }

    public boolean isValid(CertificateUsage purpose, Instant then) throws IOException {
        return Files.exists(certificate(purpose))
                && Files.exists(key(purpose))
                && PemFiles.readCertificate(certificate(purpose))
                        .getNotAfter()
                        .toInstant()
                        .isAfter(then);
    }

    /**
     * Makes a key and a request for it.
     *
     * @param address where the API server reaches the node
     */
    public PendingCertificate order(CertificateUsage purpose, String address) {
        var keys = CertificateAuthority.newKeyPair(KeyType.EC);
        var subject =
                new X500NameBuilder(BCStyle.INSTANCE)
                        .addRDN(BCStyle.O, "system:nodes")
                        .addRDN(BCStyle.CN, "system:node:" + node)
                        .build();
        var builder = new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
        try {
            if (purpose == CertificateUsage.SERVING) {
                var names =
                        new GeneralNames(
                                new GeneralName[] {
                                    new GeneralName(GeneralName.dNSName, node),
                                    new GeneralName(GeneralName.iPAddress, address)
                                });
                var extensions = new ExtensionsGenerator();
                extensions.addExtension(Extension.subjectAlternativeName, false, names);
                builder.addAttribute(
                        PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
            }
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
            var der = builder.build(signer).getEncoded();
            return new PendingCertificate(purpose, keys, PemFiles.encode("CERTIFICATE REQUEST", der));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot ask for a certificate of " + node, e);
        }
    }

    /**
     * Keeps a key with the certificate that the cluster signed for it.
     *
     * @param server URL of the API server
     */
    public void keep(PendingCertificate order, String certificate, String server) throws IOException {
        var key = PemEncoder.of(order.keys().getPrivate());
        PemFiles.write(key(order.purpose()), key);
        PemFiles.write(certificate(order.purpose()), certificate);
        if (order.purpose() == CertificateUsage.CLIENT) {
            writeKubeconfig(server);
        }
    }

    /**
     * Writes the kubeconfig with the certificate that is kept.
     *
     * @param server URL of the API server
     */
    public void writeKubeconfig(String server) throws IOException {
        var text =
                new Kubeconfig(
                                "kaptan",
                                server,
                                Files.readString(ca()),
                                "system:node:" + node,
                                Files.readString(certificate(CertificateUsage.CLIENT)),
                                Files.readString(key(CertificateUsage.CLIENT)))
                        .render();
        PemFiles.write(kubeconfig(), text);
    }
}
