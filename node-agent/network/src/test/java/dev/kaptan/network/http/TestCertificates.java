package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.SecretBuilder;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import java.math.BigInteger;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates self-signed certificates in the test's JVM. */
final class TestCertificates {

    private TestCertificates() {}

    /**
     * Creates a certificate and reads it as the proxy reads a Secret.
     *
     * @param alternativeNames such as {@code dns:a.example,ip:127.0.0.1}
     */
    static TlsCertificate create(String name, String algorithm, String alternativeNames)
            throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("EC") ? 256 : 2048);
        var keys = generator.generateKeyPair();
        var subject = new X500Name("CN=" + name);
        var names =
                Stream.of(alternativeNames.split(","))
                        .map(TestCertificates::alternativeName)
                        .toArray(GeneralName[]::new);
        var now = Instant.now();
        var certificate =
                new JcaX509v3CertificateBuilder(
                                subject,
                                BigInteger.ONE,
                                Date.from(now.minusSeconds(60)),
                                Date.from(now.plus(Duration.ofDays(90))),
                                subject,
                                keys.getPublic())
                        .addExtension(
                                Extension.subjectAlternativeName, false, new GeneralNames(names))
                        .build(
                                new JcaContentSignerBuilder(
                                                algorithm.equals("EC")
                                                        ? "SHA256withECDSA"
                                                        : "SHA256withRSA")
                                        .build(keys.getPrivate()));
        return TlsCertificate.of(
                new SecretBuilder()
                        .addToData("tls.crt", pem("CERTIFICATE", certificate.getEncoded()))
                        .addToData("tls.key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()))
                        .build());
    }

    private static GeneralName alternativeName(String text) {
        var parts = text.split(":", 2);
        int type =
                switch (parts[0]) {
                    case "ip" -> GeneralName.iPAddress;
                    case "uri" -> GeneralName.uniformResourceIdentifier;
                    default -> GeneralName.dNSName;
                };
        return new GeneralName(type, parts[1]);
    }

    /** Returns a key manager that presents the certificate for every name. */
    static SniKeyManager always(TlsCertificate certificate) {
        return new SniKeyManager(() -> Map.of("", certificate), name -> List.of(""));
    }

    private static String pem(String what, byte[] content) {
        var text =
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted(
                                what,
                                Base64.getMimeEncoder(64, new byte[] {'\n'})
                                        .encodeToString(content));
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
