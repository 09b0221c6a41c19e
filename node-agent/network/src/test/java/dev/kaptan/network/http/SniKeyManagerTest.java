package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.SecretBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Connects with real TLS clients. */
class SniKeyManagerTest {

    private final Map<String, TlsCertificate> identities = new HashMap<>();
    private final HttpProxyServer server =
            new HttpProxyServer((target, tried) -> null, (from, to, port) -> true);
    private final int port =
            server.open(
                    request -> new RoutingDecision.Reject(404, "nothing"),
                    new SniKeyManager(() -> identities, SniKeyManagerTest::names));

    private static List<String> names(String host) {
        return List.of(host, "*" + host.substring(host.indexOf('.')));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void eachHostGetsItsCertificate(@TempDir Path directory) throws Exception {
        identities.put("one.example", identity(directory, "one", "EC"));
        identities.put("*.two.example", identity(directory, "two", "RSA"));
        assertThat(subject("one.example")).isEqualTo("CN=one");
        assertThat(subject("x.two.example")).isEqualTo("CN=two");
        assertThatThrownBy(() -> subject("three.example"))
                .isInstanceOf(SSLHandshakeException.class);
    }

    private static TlsCertificate identity(Path directory, String name, String algorithm)
            throws Exception {
        var file = directory.resolve(name + ".p12");
        var tool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var created =
                new ProcessBuilder(
                                tool,
                                "-genkeypair",
                                "-alias",
                                "a",
                                "-keyalg",
                                algorithm,
                                "-dname",
                                "CN=" + name,
                                "-storetype",
                                "PKCS12",
                                "-storepass",
                                "secret",
                                "-keystore",
                                file.toString())
                        .inheritIO()
                        .start();
        assertThat(created.waitFor()).isZero();
        var store = KeyStore.getInstance("PKCS12");
        try (var in = Files.newInputStream(file)) {
            store.load(in, "secret".toCharArray());
        }
        return TlsCertificate.of(
                new SecretBuilder()
                        .addToData(
                                "tls.crt",
                                pem("CERTIFICATE", store.getCertificate("a").getEncoded()))
                        .addToData(
                                "tls.key",
                                pem(
                                        "PRIVATE KEY",
                                        store.getKey("a", "secret".toCharArray()).getEncoded()))
                        .build());
    }

    private static String pem(String what, byte[] content) {
        var text =
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted(
                                what,
                                Base64.getMimeEncoder(64, new byte[] {'\n'})
                                        .encodeToString(content));
        return Base64.getEncoder().encodeToString(text.getBytes());
    }

    private String subject(String host) throws Exception {
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAllManager()}, null);
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            var parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getSubjectX500Principal()
                    .getName();
        }
    }

    /** Trusts everything, because the test inspects the certificate itself. */
    private static final class TrustAllManager implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
