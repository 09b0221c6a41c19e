package dev.kaptan.benchmarks.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.springframework.boot.ssl.pem.PemContent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** An admission webhook on loopback that allows everything, and counts its calls. */
final class AllowingWebhook implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RESPONSE =
            """
            {"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":%s,"allowed":true}}
            """;

    static {
        // Otherwise each response waits for a delayed acknowledgment of its headers.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong calls = new AtomicLong();
    private final HttpsServer server;
    private final String authority;

    /**
     * @param pki a cluster's keys, of which it uses those of the API server
     */
    AllowingWebhook(Path pki) throws IOException {
        authority = Base64.getEncoder().encodeToString(Files.readAllBytes(pki.resolve("ca.crt")));
        server =
                HttpsServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
        var identity =
                new SingleCertificateKeyManager(
                        PemContent.load(pki.resolve("apiserver.crt")).getCertificates(),
                        Objects.requireNonNull(
                                PemContent.load(pki.resolve("apiserver.key")).getPrivateKey()));
        server.setHttpsConfigurator(new HttpsConfigurator(TlsContexts.server(identity)));
        server.createContext("/", this::allow);
        server.setExecutor(threads);
        server.start();
    }

    private void allow(HttpExchange exchange) throws IOException {
        try (exchange) {
            var review = JSON.readTree(exchange.getRequestBody().readAllBytes());
            var body = RESPONSE.formatted(review.at("/request/uid")).getBytes(UTF_8);
            calls.incrementAndGet();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Returns the {@code clientConfig} of a webhook's configuration. */
    String clientConfig() {
        return "{\"url\":\"https://127.0.0.1:%d/\",\"caBundle\":\"%s\"}"
                .formatted(server.getAddress().getPort(), authority);
    }

    /** Returns the number of calls since this was last asked. */
    long takeCalls() {
        return calls.getAndSet(0);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
