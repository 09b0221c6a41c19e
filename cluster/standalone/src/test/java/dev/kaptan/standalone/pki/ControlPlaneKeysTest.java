package dev.kaptan.standalone.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

@ExtendWith(SharedRsaKeys.class)
class ControlPlaneKeysTest {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final CertificateSubjects SUBJECTS =
            new CertificateSubjects(
                    "https://a:1", "https://a:1", List.of("a"), "10.96.0.1", List.of());

    @TempDir Path first;
    @TempDir Path second;

    private ControlPlaneKeys keys() throws Exception {
        new ClusterPki(first, Clock.systemUTC()).ensure(SUBJECTS);
        return ControlPlaneKeys.read(first);
    }

    @Test
    void aSecondNodeSignsWithTheSameCas() throws Exception {
        var key = ControlPlaneKeys.newKey(RANDOM);
        ControlPlaneKeys.unseal(keys().seal(key, RANDOM), key).write(second);
        var pki = new ClusterPki(second, Clock.systemUTC());
        pki.ensure(SUBJECTS);

        for (var authority : List.of("ca", "etcd/ca", "front-proxy-ca")) {
            assertThat(pki.file(authority + ".crt"))
                    .hasSameTextualContentAs(first.resolve("pki/" + authority + ".crt"));
        }
        PemFiles.readCertificate(pki.file("apiserver.crt"))
                .verify(PemFiles.readCertificate(first.resolve("pki/ca.crt")).getPublicKey());
        assertThat(pki.encryptionKeys())
                .hasSameTextualContentAs(first.resolve("pki/encryption.yaml"));
    }

    @Test
    void noKeyIsTransferredInPlaintext() throws Exception {
        var sealed = keys().seal(ControlPlaneKeys.newKey(RANDOM), RANDOM);
        assertThat(sealed).hasSize(9).containsKey("etcd-ca.key");
        for (var entry : sealed.values()) {
            var bytes = Base64.getDecoder().decode(entry);
            assertThat(new String(bytes, StandardCharsets.ISO_8859_1))
                    .doesNotContain("BEGIN", "aesgcm", "secret");
        }
    }

    @Test
    void rejectsAWrongKeyAndACorruptSecret() throws Exception {
        var key = ControlPlaneKeys.newKey(RANDOM);
        var sealed = keys().seal(key, RANDOM);
        assertThatThrownBy(() -> ControlPlaneKeys.unseal(sealed, ControlPlaneKeys.newKey(RANDOM)))
                .hasMessageContaining("does not match this --token");
        assertThatThrownBy(() -> ControlPlaneKeys.unseal(sealed, "abc"))
                .hasMessageContaining("64 hexadecimal digits");
        var less = new HashMap<>(sealed);
        less.remove("ca.key");
        assertThatThrownBy(() -> ControlPlaneKeys.unseal(less, key)).hasMessageContaining("ca.key");
    }
}
