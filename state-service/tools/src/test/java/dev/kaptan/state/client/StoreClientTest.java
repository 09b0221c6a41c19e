package dev.kaptan.state.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.TestPki;
import dev.kaptan.state.node.TestStateNode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests clients with and without a certificate against stores with and without a client CA. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreClientTest {

    private Path directory;
    private TestPki pki;
    private TestPki others;
    private TestStateNode serverTlsOnly;
    private TestStateNode mutualTls;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        directory = folder;
        pki = new TestPki(Files.createDirectory(folder.resolve("pki")));
        others = new TestPki(Files.createDirectory(folder.resolve("other-pki")));
        serverTlsOnly =
                TestStateNode.startWithServerTlsOnly(
                        Files.createDirectory(folder.resolve("asking")), pki);
        mutualTls = TestStateNode.start(Files.createDirectory(folder.resolve("demanding")), pki);
    }

    @AfterAll
    void stop() throws Exception {
        serverTlsOnly.close();
        mutualTls.close();
    }

    @Test
    void theCaIsEnoughIfNoClientCertificateIsRequired() throws Exception {
        try (var client = client(serverTlsOnly, pki, null)) {
            assertThat(StoreStatusReport.of(client).healthy()).isTrue();
            assertThat(StoreBackup.take(client, directory.resolve("backup")).revision())
                    .isPositive();
        }
    }

    @Test
    void anUnneededCertificateDoesNoHarm() throws Exception {
        for (var issuer : List.of(pki, others)) {
            try (var client = client(serverTlsOnly, pki, issuer)) {
                assertThat(client.anyChannel()).isNotNull();
            }
        }
    }

    @Test
    void aClientThatDoesNotTrustTheServersCaFails() throws Exception {
        for (var node : List.of(serverTlsOnly, mutualTls)) {
            assertRejected(node, others, pki, "PKIX path validation failed");
        }
        assertRejected(serverTlsOnly, others, null, "PKIX path validation failed");
    }

    @Test
    void mutualTlsRequiresACertificateFromTheClientCa() throws Exception {
        assertRejected(mutualTls, pki, null, "UNAVAILABLE");
        assertRejected(mutualTls, pki, others, "UNAVAILABLE");
        try (var client = client(mutualTls, pki, pki)) {
            assertThat(client.anyChannel()).isNotNull();
        }
    }

    private static void assertRejected(
            TestStateNode node, TestPki trusted, @Nullable TestPki issuer, String reason)
            throws IOException {
        try (var client = client(node, trusted, issuer)) {
            assertThatExceptionOfType(StoreUnreachableException.class)
                    .isThrownBy(client::anyChannel)
                    .withMessageContaining(reason);
        }
    }

    /**
     * @param issuer the issuer of the client certificate, or null for none
     */
    private static StoreClient client(TestStateNode node, TestPki trusted, @Nullable TestPki issuer)
            throws IOException {
        return StoreClient.of(
                StoreEndpoints.of(
                        List.of(URI.create("https://127.0.0.1:" + node.node().port())),
                        trusted.file("ca.crt"),
                        issuer == null ? null : issuer.file("client.crt"),
                        issuer == null ? null : issuer.file("client.key")));
    }
}
