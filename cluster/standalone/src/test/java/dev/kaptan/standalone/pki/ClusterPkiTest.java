package dev.kaptan.standalone.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.testing.SharedRsaKeys;

import io.fabric8.kubernetes.client.internal.SSLUtils;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

@ExtendWith(SharedRsaKeys.class)
class ClusterPkiTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final CertificateSubjects SUBJECTS =
            new CertificateSubjects(
                    "https://127.0.0.1:6443",
                    "https://127.0.0.1:6443",
                    List.of("127.0.0.1", "localhost"),
                    "10.96.0.1",
                    List.of(new CertificateSubjects.Node("node-1", List.of("127.0.0.2"))));

    @TempDir Path directory;

    private ClusterPki pkiAt(Instant now) {
        return new ClusterPki(directory, Clock.fixed(now, ZoneOffset.UTC));
    }

    @Test
    void everyCertificateIsSignedByItsCaAndListsItsHosts() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);

        var authority = PemFiles.readCertificate(pki.file("ca.crt"));
        var server = PemFiles.readCertificate(pki.file("apiserver.crt"));
        server.verify(authority.getPublicKey());
        assertThat(server.getSubjectAlternativeNames().toString())
                .contains("kubernetes.default.svc", "127.0.0.1", "10.96.0.1");
        var node = PemFiles.readCertificate(pki.file("kubelet-node-1.crt"));
        assertThat(node.getSubjectAlternativeNames().toString())
                .contains("node-1", "127.0.0.1", "127.0.0.2");
        PemFiles.readCertificate(pki.file("etcd/server.crt"))
                .verify(PemFiles.readCertificate(pki.file("etcd/ca.crt")).getPublicKey());
    }

    @Test
    void aNewCaReissuesItsCertificates() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        Files.delete(pki.file("ca.crt"));
        Files.delete(pki.file("ca.key"));
        new ClusterRootKeys(directory).createMissing(START, true);

        pki.ensure(SUBJECTS);

        PemFiles.readCertificate(pki.file("apiserver.crt"))
                .verify(PemFiles.readCertificate(pki.file("ca.crt")).getPublicKey());
    }

    @Test
    void onlyTheAdministratorIsASystemMaster() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);

        try (var files = Files.walk(directory)) {
            for (var file : files.filter(f -> f.toString().endsWith(".crt")).toList()) {
                var subject = PemFiles.readCertificate(file).getSubjectX500Principal().getName();
                assertThat(subject.contains("system:masters"))
                        .as(file + " " + subject)
                        .isEqualTo(subject.contains("kubernetes-admin"));
            }
        }
    }

    @Test
    void filesAreAccessibleOnlyToTheirOwner() throws IOException {
        pkiAt(START).ensure(SUBJECTS);

        try (var files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(Files.getPosixFilePermissions(file))
                                    .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        }
    }

    @Test
    void aSecondStartChangesNothing() throws IOException {
        pkiAt(START).ensure(SUBJECTS);
        var before = contents();
        pkiAt(START.plus(Duration.ofDays(30))).ensure(SUBJECTS);

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aCertificateThatExpiresWithinAMonthIsRenewedByTheSameCa() throws IOException {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        var authority = Files.readString(pki.file("ca.crt"));
        var kubeconfig = Files.readString(pki.kubeconfig("kubeconfig"));
        var later = START.plus(Duration.ofDays(340));
        pkiAt(later).ensure(SUBJECTS);

        assertThat(Files.readString(pki.file("ca.crt"))).isEqualTo(authority);
        assertThat(PemFiles.readCertificate(pki.file("apiserver.crt")).getNotAfter().toInstant())
                .isAfter(later.plus(Duration.ofDays(300)));
        assertThat(Files.readString(pki.kubeconfig("kubeconfig"))).isNotEqualTo(kubeconfig);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.key",
                "ca.crt ca.key",
                "etcd/ca.key",
                "front-proxy-ca.crt",
                "sa.key",
                "sa.pub",
                "encryption.yaml"
            })
    void aRootKeyIsNeverReplacedSilently(String lost) throws IOException {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        for (var name : lost.split(" ", -1)) {
            Files.delete(pki.file(name));
        }
        var before = contents();

        assertThatThrownBy(() -> pki.ensure(SUBJECTS))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(lost.split(" ", -1))
                .hasMessageContaining("restore it");
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void aLostCaCertificateOrPublicKeyIsDerivedFromItsPrivateKey() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        var publicKey = Files.readString(pki.file("sa.pub"));
        Files.delete(pki.file("sa.pub"));
        Files.delete(pki.file("ca.crt"));

        new ClusterRootKeys(directory).createMissing(START, true);

        assertThat(Files.readString(pki.file("sa.pub"))).isEqualTo(publicKey);
        PemFiles.readCertificate(pki.file("apiserver.crt"))
                .verify(PemFiles.readCertificate(pki.file("ca.crt")).getPublicKey());
    }

    @Test
    void anExpiringCaIsReportedAYearAheadAndRenewedWithItsKey() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        var roots = new ClusterRootKeys(directory);
        var late = START.plus(Duration.ofDays(3650 - 364));
        pkiAt(late).ensure(SUBJECTS);
        var issued = PemFiles.readCertificate(pki.file("apiserver.crt"));
        assertThat(roots.expiryWarnings(late.minus(Duration.ofDays(2)))).isEmpty();
        assertThat(roots.expiryWarnings(late))
                .hasSize(3)
                .allMatch(each -> each.contains("expires on 2035-12-30"));

        roots.renewAuthorities(late);
        pkiAt(late).ensure(SUBJECTS);

        assertThat(roots.expiryWarnings(late)).isEmpty();
        var renewed = PemFiles.readCertificate(pki.file("ca.crt"));
        issued.verify(renewed.getPublicKey());
        assertThat(issued.getIssuerX500Principal()).isEqualTo(renewed.getSubjectX500Principal());
        assertThat(Files.readString(pki.kubeconfig("kubeconfig")))
                .contains(
                        Base64.getEncoder().encodeToString(Files.readAllBytes(pki.file("ca.crt"))));
    }

    @Test
    void namesACorruptFileInTheError() throws IOException {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);
        Files.writeString(pki.file("apiserver.crt"), "no certificate");

        assertThatThrownBy(() -> pki.ensure(SUBJECTS))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("apiserver.crt");
    }

    private List<String> contents() throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().map(ClusterPkiTest::text).toList();
        }
    }

    private static String text(Path file) {
        try {
            return file + Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void theCommandsCanUseTheKeyOfEveryKubeconfig() throws Exception {
        var pki = pkiAt(START);
        pki.ensure(SUBJECTS);

        var algorithms = new HashMap<String, String>();
        for (var subject : SUBJECTS.clients()) {
            try (var client = ApiClientFactory.client(pki.kubeconfig(subject.file()))) {
                assertThat(SSLUtils.keyManagers(client.getConfiguration())).isNotEmpty();
                algorithms.put(subject.file(), client.getConfiguration().getClientKeyAlgo());
            }
        }

        assertThat(algorithms.remove("kubeconfig")).as("the key that users get").isEqualTo("RSA");
        assertThat(algorithms.values()).containsOnly("EC");
    }

    @Test
    void aClusterWithoutAnAdministratorHasNoRsaKey() throws Exception {
        pkiAt(START).ensure(SUBJECTS.withoutAdministrator());

        assertThat(directory.resolve("kubeconfig")).doesNotExist();
        try (var files = Files.walk(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".crt")))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(PemFiles.readCertificate(file).getPublicKey().getAlgorithm())
                                    .isEqualTo("EC"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.crt",
                "ca.key",
                "etcd/ca.crt",
                "etcd/ca.key",
                "front-proxy-ca.crt",
                "front-proxy-ca.key",
                "sa.key",
                "sa.pub"
            })
    void aControlPlaneNodeRejectsAKeyThatItHasNotShared(String name, @TempDir Path other)
            throws Exception {
        var keys = new ClusterRootKeys(directory);
        keys.createMissing(START, true);
        keys.requireShared("store");
        keys.renewAuthorities(START.plusSeconds(60));
        keys.requireShared("store");

        new ClusterRootKeys(other).createMissing(START, true);
        Files.writeString(pkiAt(START).file(name), Files.readString(other.resolve("pki/" + name)));

        assertThatThrownBy(() -> keys.requireShared("store"))
                .hasMessageContaining(name + " is not the one");
        keys.requireShared("a restored store");
    }
}
