package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.regex.Pattern;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** The in-test cluster calls an operator's admission webhook. */
class WebhooksTest {

    private static final char[] PASSWORD = "secret".toCharArray();
    private static final Pattern UID = Pattern.compile("\"uid\":\"([^\"]+)\"");

    @TempDir private Path directory;

    /** Creates a key and a self-signed certificate for 127.0.0.1. */
    private KeyStore identity() throws Exception {
        Path file = directory.resolve("webhook.p12");
        var keytool =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-alias",
                                "webhook",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=webhook",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-storetype",
                                "PKCS12",
                                "-keystore",
                                file.toString(),
                                "-storepass",
                                "secret")
                        .redirectErrorStream(true)
                        .start();
        var output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(keytool.waitFor()).as(output).isZero();
        var store = KeyStore.getInstance("PKCS12");
        try (var in = Files.newInputStream(file)) {
            store.load(in, PASSWORD);
        }
        return store;
    }

    private static HttpsServer start(KeyStore identity) throws Exception {
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(identity, PASSWORD);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", WebhooksTest::deny);
        server.start();
        return server;
    }

    private static void deny(HttpExchange exchange) throws IOException {
        var uid = UID.matcher(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        assertThat(uid.find()).isTrue();
        byte[] review =
                """
                {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "response":
                  {"uid": "%s", "allowed": false, "status": {"message": "not here"}}}
                """
                        .formatted(uid.group(1))
                        .getBytes(UTF_8);
        exchange.sendResponseHeaders(200, review.length);
        exchange.getResponseBody().write(review);
        exchange.close();
    }

    private static String bundle(Certificate certificate) throws Exception {
        String pem =
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                        + "\n-----END CERTIFICATE-----\n";
        return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
    }

    @Test
    void aWebhookRejectsObjects() throws Exception {
        KeyStore identity = identity();
        HttpsServer webhook = start(identity);
        try (var cluster = Kaptan.start()) {
            cluster.client(KubernetesClient.class)
                    .resource(
                            """
                            apiVersion: admissionregistration.k8s.io/v1
                            kind: ValidatingWebhookConfiguration
                            metadata: {name: maps}
                            webhooks:
                            - name: maps.example.com
                              clientConfig:
                                url: https://127.0.0.1:%d/
                                caBundle: %s
                              rules:
                              - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}
                              sideEffects: None
                              admissionReviewVersions: [v1]
                            """
                                    .formatted(
                                            webhook.getAddress().getPort(),
                                            bundle(identity.getCertificate("webhook"))))
                    .create();
            cluster.client(KubernetesClient.class)
                    .admissionRegistration()
                    .v1()
                    .validatingWebhookConfigurations()
                    .list();
            var map = new ConfigMapBuilder().withNewMetadata().withName("a").endMetadata().build();
            assertThatThrownBy(() -> cluster.client(KubernetesClient.class).resource(map).create())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining(
                            "admission webhook \"maps.example.com\" denied the request: not here");
        } finally {
            webhook.stop(0);
        }
    }

    @Test
    void aServiceIsRoutedToAServerOfTheTest() throws Exception {
        var webhook =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/validate", WebhooksTest::deny);
        webhook.start();
        try (var cluster = Kaptan.start()) {
            var client = cluster.client(KubernetesClient.class);
            client.resource(
                            """
                            apiVersion: admissionregistration.k8s.io/v1
                            kind: ValidatingWebhookConfiguration
                            metadata: {name: maps}
                            webhooks:
                            - name: maps.example.com
                              clientConfig: {service: {namespace: system, name: hooks, path: /validate}, caBundle: Cg==}
                              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
                              sideEffects: None
                              admissionReviewVersions: [v1]
                            """)
                    .create();
            cluster.awaitIdle();
            var target = URI.create("http://127.0.0.1:" + webhook.getAddress().getPort());
            var map =
                    client.resource(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName("a")
                                    .endMetadata()
                                    .build());
            try (var route = cluster.routeService("system", "hooks", target)) {
                assertThatThrownBy(map::create)
                        .hasMessageContaining("denied the request: not here");
            }
            assertThatThrownBy(() ->
                            cluster.routeService("system", "hooks", target.resolve("/validate")))
                    .hasMessageStartingWith("the target must look like");
        } finally {
            webhook.stop(0);
        }
    }
}
