package dev.kaptan.cli.envtest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.cluster.pki.X509Certificates;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.TlsContexts;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * An operator's HTTPS server with a mutating webhook, a conversion webhook and an aggregated API.
 * Like a Go server, it redirects requests whose path is not clean.
 */
final class FakeOperator implements AutoCloseable {

    private final CertificateAuthority authority;
    private final HttpsServer server;

    FakeOperator() throws IOException {
        var keys = CertificateAuthority.signingKey();
        var now = Instant.now();
        authority =
                new CertificateAuthority(
                        X509Certificates.selfSigned("operator-ca", keys, now), keys.getPrivate());
        var serving =
                authority.issue(
                        CertificateProfile.server(
                                "operator", List.of("operator.default.svc"), List.of("127.0.0.1")),
                        now);
        var identity =
                PemFiles.identity(
                        PemEncoder.of(serving.certificate()), PemEncoder.of(serving.key()));
        var tls = TlsContexts.server(() -> identity, () -> List.of(authority.certificate()));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(tls) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        var desired = tls.getDefaultSSLParameters();
                        desired.setWantClientAuth(true);
                        parameters.setSSLParameters(desired);
                    }
                });
        server.createContext("/", FakeOperator::handle);
        server.start();
    }

    /** Replaces {@code $PORT} and {@code $CA} in manifests. */
    String expand(String manifests) {
        return manifests
                .replace("$PORT", String.valueOf(server.getAddress().getPort()))
                .replace("$CA", base64(PemEncoder.of(authority.certificate())));
    }

    /** Writes a front proxy's certificate, and returns the flags of kube-apiserver for it. */
    String[] frontProxyFlags(Path folder) throws IOException {
        var proxy = authority.issue(CertificateProfile.component("front-proxy"), Instant.now());
        return new String[] {
            "--proxy-client-cert-file="
                    + Files.writeString(folder.resolve("a"), PemEncoder.of(proxy.certificate())),
            "--proxy-client-key-file="
                    + Files.writeString(folder.resolve("b"), PemEncoder.of(proxy.key())),
            "--requestheader-client-ca-file="
                    + Files.writeString(
                            folder.resolve("c"), PemEncoder.of(authority.certificate())),
            "--requestheader-allowed-names=front-proxy"
        };
    }

    private static void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var response =
                    switch (exchange.getRequestURI().toString().replaceFirst("\\?.*", "")) {
                        case "/mutate-widget" -> mutate(review(exchange));
                        case "/convert" -> convert(review(exchange));
                        case "/apis/aggregated.example.com/v1" ->
                                "{\"kind\":\"APIResourceList\",\"resources\":[]}";
                        case "/apis/aggregated.example.com/v1/callers" ->
                                ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal()
                                        + " for "
                                        + exchange.getRequestHeaders().get("X-Remote-Group");
                        default -> "";
                    };
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(response.isEmpty() ? 301 : 200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
        }
    }

    private static ObjectNode review(HttpExchange exchange) throws IOException {
        var review = (ObjectNode) Json.parse(exchange.getRequestBody().readAllBytes());
        review.putObject("response").put("uid", Json.text(review, "request", "uid"));
        return review;
    }

    private static String mutate(ObjectNode review) {
        review.withObject("response")
                .put("allowed", true)
                .put("patchType", "JSONPatch")
                .put("patch", base64("[{\"op\":\"add\",\"path\":\"/size\",\"value\":3}]"));
        return review.toString();
    }

    /** {@code size} of v1 is {@code replicas} of v2. */
    private static String convert(ObjectNode review) {
        var response = review.withObject("response");
        response.putObject("result").put("status", "Success");
        var version = Json.text(review, "request", "desiredAPIVersion");
        boolean up = version.endsWith("v2");
        for (JsonNode each : review.path("request").path("objects")) {
            var object = ((ObjectNode) each).put("apiVersion", version);
            object.set(up ? "replicas" : "size", object.remove(up ? "size" : "replicas"));
            response.withArray("convertedObjects").add(object);
        }
        return review.toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
