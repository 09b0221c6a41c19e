package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.security.cert.X509Certificate;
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
            new HttpProxyServer((target, tried) -> null, (_, _, _) -> true);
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
    void eachHostGetsItsCertificate() throws Exception {
        identities.put("one.example", TestCertificates.create("one", "EC", "dns:one.example"));
        identities.put("*.two.example", TestCertificates.create("two", "RSA", "dns:*.two.example"));
        assertThat(subject("one.example")).isEqualTo("CN=one");
        assertThat(subject("x.two.example")).isEqualTo("CN=two");
        assertThatThrownBy(() -> subject("three.example"))
                .isInstanceOf(SSLHandshakeException.class);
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
