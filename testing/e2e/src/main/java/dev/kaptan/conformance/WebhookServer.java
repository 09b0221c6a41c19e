package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.function.Function;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The test's own HTTPS server for webhooks. It listens on the address from which this host reaches
 * the API server, so no container is needed. The API server must be able to reach that address.
 */
final class WebhookServer implements AutoCloseable {

    private static final Duration VALIDITY = Duration.ofDays(1);
    private static final int HTTPS = 443;

    private final HttpsServer server;
    private final String host;
    private final String authorities;

    private WebhookServer(HttpsServer server, String host, String authorities) {
        this.host = host;
        this.server = server;
        this.authorities = authorities;
    }

    static WebhookServer start(ClusterFixture cluster) throws Exception {
        InetAddress address = ownAddress(cluster.client().getMasterUrl());
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        String host = Objects.requireNonNullElse(cluster.hostName(), address.getHostAddress());
        int type = cluster.hostName() == null ? GeneralName.iPAddress : GeneralName.dNSName;
        X509Certificate certificate = certificate(new GeneralName(type, host), keys);
        var server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(keys, certificate)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        String pem =
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                        + "\n-----END CERTIFICATE-----\n";
        return new WebhookServer(
                server, host, Base64.getEncoder().encodeToString(pem.getBytes(UTF_8)));
    }

    private static InetAddress ownAddress(URL api) throws IOException {
        int port = api.getPort() < 0 ? HTTPS : api.getPort();
        try (var socket = new Socket(api.getHost(), port)) {
            return socket.getLocalAddress();
        }
    }

    private static X509Certificate certificate(GeneralName names, KeyPair keys)
            throws GeneralSecurityException, OperatorCreationException, IOException {
        var name = new X500Name("CN=conformance-callbacks");

        var builder =
                new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(Instant.now().minus(VALIDITY)),
                        Date.from(Instant.now().plus(VALIDITY)),
                        name,
                        keys.getPublic());
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static SSLContext tls(KeyPair keys, X509Certificate certificate)
            throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("key", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        var managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    /**
     * Registers the handler of the AdmissionReviews that are sent to a path.
     *
     * @param handler builds the response from the request; this server adds the UID
     */
    void handle(String path, Function<JsonNode, ObjectNode> handler) {
        server.createContext(path, exchange -> respond(exchange, handler));
    }

    private static void respond(HttpExchange exchange, Function<JsonNode, ObjectNode> handler)
            throws IOException {
        try (exchange) {
            JsonNode review =
                    JsonTrees.tree(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            ObjectNode response = handler.apply(review.path("request"));
            response.set("uid", review.at("/request/uid"));
            ObjectNode output = JsonTrees.object();
            output.set("apiVersion", review.path("apiVersion"));
            output.set("kind", review.path("kind"));
            output.set("response", response);
            byte[] body = output.toString().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", ClusterFixture.JSON);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Returns the {@code clientConfig} for a path, as JSON. */
    String clientConfig(String path) {
        return "{\"url\": \"%s\", \"caBundle\": \"%s\"}".formatted(url(path), authorities);
    }

    /**
     * Returns a {@code clientConfig} without a CA bundle, so that the API server rejects this
     * server's certificate.
     */
    String untrustedClientConfig(String path) {
        return "{\"url\": \"%s\"}".formatted(url(path));
    }

    private String url(String path) {

        return "https://%s:%d%s"
                .formatted(
                        host.contains(":") ? "[" + host + "]" : host,
                        server.getAddress().getPort(),
                        path);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
