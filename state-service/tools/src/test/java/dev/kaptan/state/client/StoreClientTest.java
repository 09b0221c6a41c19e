package dev.kaptan.state.client;

import dev.kaptan.state.TestPki;
import dev.kaptan.state.node.TestStateNode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;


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

/** Clients with and without a certificate, against stores with and without a client CA. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreClientTest {

    private Path directory;
    private TestPki pki;
    private TestPki others;
    private TestStateNode askingNobody;
    private TestStateNode demanding;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        directory = folder;
        pki = new TestPki(Files.createDirectory(folder.resolve("pki")));
        others = new TestPki(Files.createDirectory(folder.resolve("other-pki")));
        askingNobody =
                TestStateNode.startAskingNobody(Files.createDirectory(folder.resolve("asking")), pki);
        demanding = TestStateNode.start(Files.createDirectory(folder.resolve("demanding")), pki);
    }

    @AfterAll
    void stop() throws Exception {
        askingNobody.close();
        demanding.close();
    }

    @Test
    void theCaIsEnoughWhereNoCertificateIsDemanded() throws Exception {
        try (var client = client(askingNobody, pki, null)) {
            assertThat(StoreReport.of(client).healthy()).isTrue();
            assertThat(StoreBackup.take(client, directory.resolve("backup")).revision()).isPositive();
        }
    }

    @Test
    void anUnneededCertificateDoesNoHarm() throws Exception {
        for (var issuer : List.of(pki, others)) {
            try (var client = client(askingNobody, pki, issuer)) {
                assertThat(client.any()).isNotNull();
            }
        }
    }

    @Test
    void aClientThatDoesNotTrustTheServersCaFails() throws Exception {
        for (var node : List.of(askingNobody, demanding)) {
            assertRefused(node, others, pki, "PKIX path validation failed");
        }
        assertRefused(askingNobody, others, null, "PKIX path validation failed");
    }

    @Test
    void aCertificateOfTheClientsCaIsNeededWhereOneIsDemanded() throws Exception {
        assertRefused(demanding, pki, null, "UNAVAILABLE");
        assertRefused(demanding, pki, others, "UNAVAILABLE");
        try (var client = client(demanding, pki, pki)) {
            assertThat(client.any()).isNotNull();
        }
    }

    private static void assertRefused(
            TestStateNode node, TestPki trusted, @Nullable TestPki issuer, String reason)
            throws IOException {
        try (var client = client(node, trusted, issuer)) {
            assertThatExceptionOfType(StoreUnreachableException.class)
                    .isThrownBy(client::any)
                    .withMessageContaining(reason);
        }
    }

    /**
     * @param issuer of the client's certificate; null for none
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
