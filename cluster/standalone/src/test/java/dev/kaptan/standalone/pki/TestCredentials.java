package dev.kaptan.standalone.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.cluster.pki.CertificateAuthority;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Creates credentials with a chosen expiry, signed by a cluster's own CA or service account key.
 */
public record TestCredentials(Path dataDirectory) {

    /** Re-signs a service account token with another expiry. */
    public String withExpiry(String token, Instant expiry) throws Exception {
        var parts = token.split("\\.");
        var claims =
                new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8)
                        .replaceFirst("\"exp\":\\d+", "\"exp\":" + expiry.getEpochSecond());
        var signed = parts[0] + "." + base64(claims.getBytes(UTF_8));
        return signed + "." + base64(signature(signed));
    }

    /** RFC 7518, section 3.4: ES256. */
    private byte[] signature(String text) throws GeneralSecurityException, IOException {
        var signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(PemFiles.readKey(dataDirectory.resolve("pki/sa.key")));
        signature.update(text.getBytes(UTF_8));
        return signature.sign();
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns a TLS context that presents the API server's certificate. */
    public SSLContext serverTls() throws IOException, GeneralSecurityException {
        var keys = KeyStore.getInstance(KeyStore.getDefaultType());
        keys.load(null, null);
        keys.setKeyEntry(
                "server",
                PemFiles.readKey(dataDirectory.resolve("pki/apiserver.key")),
                new char[0],
                new Certificate[] {
                    PemFiles.readCertificate(dataDirectory.resolve("pki/apiserver.crt"))
                });
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    /** Returns the certificate that a server presents, verified with the cluster's CA. */
    public X509Certificate servedAt(URI server) throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "ca", PemFiles.readCertificate(dataDirectory.resolve("pki/ca.crt")));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        try (var socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(server.getHost(), server.getPort())) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    /** Writes an admin kubeconfig whose certificate has the given expiry. */
    public Path admin(Path folder, String server, Instant expiry) throws IOException {
        Files.createDirectories(folder.resolve("pki"));
        for (var name : List.of("pki/ca.crt", "pki/ca.key")) {
            Files.copy(dataDirectory.resolve(name), folder.resolve(name));
        }
        var begin = Clock.fixed(expiry.minus(CertificateAuthority.LEAF_VALIDITY), ZoneOffset.UTC);
        var pki = new ClusterPki(folder, begin);
        pki.ensure(new CertificateSubjects(server, server, List.of(), "10.96.0.1", List.of()));
        return pki.kubeconfig("kubeconfig");
    }
}
