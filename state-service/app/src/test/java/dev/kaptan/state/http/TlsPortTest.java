package dev.kaptan.state.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.etcd.api.MaintenanceGrpc;
import dev.kaptan.etcd.api.StatusRequest;
import dev.kaptan.state.TestPki;
import dev.kaptan.state.node.TestStateNode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/**
 * Tests the HTTP endpoints over TLS without client certificates. {@link MutualTlsPortTest} covers
 * their content, since the connection handling is the same.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsPortTest {

    private TestPki pki;
    private TestPki others;
    private TestStateNode node;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        pki = new TestPki(directory);
        others = new TestPki(Files.createDirectory(directory.resolve("other-pki")));
        node =
                TestStateNode.startWithServerTlsOnly(
                        Files.createDirectory(directory.resolve("data")), pki);
    }

    @AfterAll
    void stop() throws Exception {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void servesHttpEndpointsAlongsideGrpc(HttpClient.Version version) throws Exception {
        var metrics = get("/metrics", pki.asAnonymousClient(), version);
        assertThat(metrics.body()).isEqualTo(TestStateNode.METRICS);
        assertThat(metrics.version()).isEqualTo(version);
        assertThat(get("/health", pki.asAnonymousClient(), version).statusCode()).isEqualTo(200);
        var status =
                MaintenanceGrpc.newBlockingStub(node.channel())
                        .status(StatusRequest.getDefaultInstance());
        assertThat(status.getVersion()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void clientsThatDoNotTrustItsCaFail(HttpClient.Version version) {
        assertThatExceptionOfType(SSLHandshakeException.class)
                .isThrownBy(() -> get("/health", others.asAnonymousClient(), version));
    }

    private HttpResponse<String> get(String path, SSLContext tls, HttpClient.Version version)
            throws Exception {
        var uri = URI.create("https://127.0.0.1:" + node.node().port() + path);
        try (var http = HttpClient.newBuilder().sslContext(tls).version(version).build()) {
            return http.send(
                    HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
