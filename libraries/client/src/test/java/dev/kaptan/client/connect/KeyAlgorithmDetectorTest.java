package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.PemBlock;

import org.junit.jupiter.api.Test;

import java.security.KeyPairGenerator;
import java.util.Base64;

class KeyAlgorithmDetectorTest {
    private static String pkcs8(String algorithm, int size) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(size);
        var key = generator.generateKeyPair().getPrivate().getEncoded();
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(key)
                + "\n-----END PRIVATE KEY-----\n";
    }

    @Test
    void distinguishesPkcs8EcAndRsaKeys() throws Exception {
        assertThat(KeyAlgorithmDetector.of(pkcs8("EC", 256))).isEqualTo("EC");
        assertThat(KeyAlgorithmDetector.of(pkcs8("RSA", 1024))).isEqualTo("RSA");
    }

    @Test
    void trustsLegacyPemHeaders() {
        assertThat(KeyAlgorithmDetector.of(PemBlock.of("EC PRIVATE KEY", new byte[1]).text()))
                .isEqualTo("EC");
        assertThat(KeyAlgorithmDetector.of(PemBlock.of("RSA PRIVATE KEY", new byte[1]).text()))
                .isEqualTo("RSA");
    }
}
