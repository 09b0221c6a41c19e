package dev.kaptan.api.engine.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

import javax.crypto.spec.SecretKeySpec;

class AesGcmHkdfKeyTest {

    private static final byte[] PLACE = "/registry/secrets/a/b".getBytes(UTF_8);

    private final AesGcmHkdfKey key;

    AesGcmHkdfKeyTest() {
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) 1);
        key = new AesGcmHkdfKey("", new SecretKeySpec(secret, "AES"), new SecureRandom());
    }

    /** The expected value comes from the JDK's HKDF, which earlier versions used. */
    @Test
    void decryptsValuesFromTheJdksHkdf() throws GeneralSecurityException {
        byte[] sealed =
                HexFormat.of()
                        .parseHex("02".repeat(32) + "79e1b271970df656fe206d6249ff52e8b2323797f768");
        assertThat(key.open(sealed, 0, PLACE)).asString(UTF_8).isEqualTo("secret");
    }

    @Test
    void decryptsItsOwnValues() throws GeneralSecurityException {
        byte[] sealed = key.seal("secret".getBytes(UTF_8), PLACE);
        assertThat(key.open(sealed, 0, PLACE)).asString(UTF_8).isEqualTo("secret");
    }
}
