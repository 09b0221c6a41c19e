package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.CertificateProfile.KeyType;
import dev.kaptan.cluster.pki.Kubeconfig;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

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
import java.util.LinkedHashMap;

/**
 * The keys and certificates of a joined node. Keys are generated locally and never leave the host;
 * the cluster signs certificate requests for them.
 *
 * @param node the node name
 */
public record NodeCredentials(Path directory, String node) {

    private static final Duration RENEW_BEFORE = Duration.ofDays(30);

    /** The usage of a node certificate. */
    public enum CertificateUsage {
        /** Authenticates the node to the API server. */
        CLIENT,
        /** Authenticates the node's kubelet API to the API server. */
        SERVING
    }

    /**
     * A new key pair whose certificate is not issued yet.
     *
     * @param request the PKCS #10 request as PEM
     */
    public record PendingCertificate(
            CertificateUsage certificateUsage, KeyPair keys, String request) {}

    /** Returns the path of the cluster's CA certificate. */
    public Path ca() {
        return directory.resolve("pki/ca.crt");
    }

    public Path certificate(CertificateUsage certificateUsage) {
        return directory.resolve("pki/" + name(certificateUsage) + ".crt");
    }

    public Path key(CertificateUsage certificateUsage) {
        return directory.resolve("pki/" + name(certificateUsage) + ".key");
    }

    private static String name(CertificateUsage certificateUsage) {
        return switch (certificateUsage) {
            case CLIENT -> "kubelet-client";
            case SERVING -> "kubelet";
        };
    }

    /** Returns the path of the agent's kubeconfig. */
    public Path kubeconfig() {
        return directory.resolve("kubelet.conf");
    }

    public void writeCa(String pem) throws IOException {
        DurableFiles.write(ca(), pem);
    }

    /** Returns whether the certificate exists and is valid for at least another month. */
    public boolean isCurrent(CertificateUsage certificateUsage, Instant now) throws IOException {
        return isValid(certificateUsage, now.plus(RENEW_BEFORE));
    }

    public boolean isValid(CertificateUsage certificateUsage, Instant then) throws IOException {
        return Files.exists(certificate(certificateUsage))
                && Files.exists(key(certificateUsage))
                && PemFiles.readCertificate(certificate(certificateUsage))
                        .getNotAfter()
                        .toInstant()
                        .isAfter(then);
    }

    /**
     * Generates a key and a certificate request.
     *
     * @param address the address at which the API server reaches the node
     */
    public PendingCertificate createRequest(CertificateUsage certificateUsage, String address) {
        var keys = CertificateAuthority.newKeyPair(KeyType.EC);
        var subject =
                new X500NameBuilder(BCStyle.INSTANCE)
                        .addRDN(BCStyle.O, "system:nodes")
                        .addRDN(BCStyle.CN, "system:node:" + node)
                        .build();
        var builder = new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
        try {
            if (certificateUsage == CertificateUsage.SERVING) {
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
            return new PendingCertificate(
                    certificateUsage, keys, PemBlock.of("CERTIFICATE REQUEST", der).text());
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create a certificate request for " + node, e);
        }
    }

    /**
     * Saves a key with the certificate that the cluster issued for it.
     *
     * @param server the API server's URL
     */
    public void save(PendingCertificate pendingCertificate, String certificate, String server)
            throws IOException {
        var files = new LinkedHashMap<Path, String>();
        files.put(
                key(pendingCertificate.certificateUsage()),
                PemEncoder.of(pendingCertificate.keys().getPrivate()));
        files.put(certificate(pendingCertificate.certificateUsage()), certificate);
        DurableFiles.writeAll(files);
        if (pendingCertificate.certificateUsage() == CertificateUsage.CLIENT) {
            writeKubeconfig(server);
        }
    }

    /**
     * Writes the kubeconfig with the saved certificate.
     *
     * @param server the API server's URL
     */
    public void writeKubeconfig(String server) throws IOException {
        var text =
                new Kubeconfig(
                                "kaptan",
                                server,
                                FileLimit.SETTINGS.readString(ca()),
                                "system:node:" + node,
                                FileLimit.SETTINGS.readString(certificate(CertificateUsage.CLIENT)),
                                FileLimit.SETTINGS.readString(key(CertificateUsage.CLIENT)))
                        .render();
        DurableFiles.write(kubeconfig(), text);
    }
}
