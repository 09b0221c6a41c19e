package dev.kaptan.api.engine.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

import javax.crypto.spec.SecretKeySpec;

class SecretboxKeyTest {

    private static final byte[] PLACE = {};

    private final SecretboxKey key =
            new SecretboxKey("", new SecretKeySpec(filled(32, 1), "AES"), new SecureRandom());

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    /**
     * The expected value is the output of NaCl's reference implementation for the same key, nonce
     * and plaintext.
     */
    @Test
    void encryptsAsNaClDoes() {
        byte[] nonce = filled(24, 2);
        String sealed = HexFormat.of().formatHex(key.sealedBy(nonce, filled(64, 3)));
        assertThat(sealed)
                .isEqualTo(
                        HexFormat.of().formatHex(nonce)
                                + "8442bc313f4626f1359e3b50122b6ce6fe66ddfe7d39d14e637eb4fd5b45bead"
                                + "ab55198df6ab5368439792a23c87db70acb6156dc5ef957ac04f6276cf6093b8"
                                + "4be77ff0849cc33e34b7254d5a8f65ad");
    }

    @Test
    void decryptsItsOwnValuesAndRejectsTamperedOnes() throws GeneralSecurityException {
        for (int length : new int[] {0, 1, 31, 32, 33, 64, 1000}) {
            byte[] plain = filled(length, 7);
            byte[] sealed = key.seal(plain, PLACE);
            assertThat(key.open(sealed, 0, PLACE)).isEqualTo(plain);
            sealed[sealed.length - 1] ^= 1;
            assertThatThrownBy(() -> key.open(sealed, 0, PLACE))
                    .isInstanceOf(GeneralSecurityException.class);
        }
        assertThatThrownBy(() -> key.open(new byte[30], 0, PLACE))
                .isInstanceOf(GeneralSecurityException.class);
    }
}
