package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.SystemAuthorities;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/** {@code LoginIT} shows that the variables reach the clients of a real process. */
class SystemAuthoritiesTest {

    private static final List<X509Certificate> OF_JVM = trusted(Map.of());

    @TempDir private Path folder;

    @Test
    void aBundleAddsItsReadableCertificates() throws Exception {
        var company = TestPki.in(folder, "company").authorityFile();
        var bundle =
                Files.writeString(
                        folder.resolve("bundle"),
                        "# comment\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
                                + Files.readString(company));

        assertThat(trusted(Map.of("SSL_CERT_FILE", bundle.toString())))
                .containsAll(OF_JVM)
                .containsAll(PemFiles.certificates(company));
        assertThat(trusted(Map.of("SSL_CERT_FILE", folder.resolve("missing").toString())))
                .hasSameElementsAs(OF_JVM);
    }

    @Test
    void bothVariablesTogetherReplaceTheDefaults() throws Exception {
        var directory = Files.createDirectory(folder.resolve("certs"));
        var one = Files.copy(TestPki.in(folder, "one").authorityFile(), directory.resolve("one.0"));
        var two = TestPki.in(folder, "two").authorityFile();

        assertThat(
                        trusted(
                                Map.of(
                                        "SSL_CERT_FILE",
                                        two.toString(),
                                        "SSL_CERT_DIR",
                                        folder.resolve("missing") + ":" + directory)))
                .containsExactlyInAnyOrder(
                        PemFiles.certificates(one).getFirst(),
                        PemFiles.certificates(two).getFirst());
    }

    private static List<X509Certificate> trusted(Map<String, String> environment) {
        return List.of(SystemAuthorities.trustManager(environment).getAcceptedIssuers());
    }
}
