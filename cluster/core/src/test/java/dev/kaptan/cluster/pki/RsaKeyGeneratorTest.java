package dev.kaptan.cluster.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.Arrays;

class RsaKeyGeneratorTest {

    @Test
    void aKeyHas2048BitsAndItsSignaturesVerify() throws Exception {
        var pair = RsaKeyGenerator.generate(new SecureRandom());
        var key = (RSAPrivateCrtKey) pair.getPrivate();
        assertThat(key.getModulus().bitLength()).isEqualTo(2048);
        assertThat(key.getPrimeP().isProbablePrime(100)).isTrue();
        assertThat(key.getPrimeQ().isProbablePrime(100)).isTrue();

        var signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key);
        signature.update((byte) 1);
        var signed = signature.sign();
        signature.initVerify(pair.getPublic());
        signature.update((byte) 1);
        assertThat(signature.verify(signed)).isTrue();
    }

    @Test
    void aRandomSourceThatRepeatsItselfYieldsNoKey() {
        var stuck =
                new SecureRandom() {
                    @Override
                    public void nextBytes(byte[] bytes) {
                        Arrays.fill(bytes, (byte) 7);
                    }
                };

        assertThatThrownBy(() -> RsaKeyGenerator.generate(stuck)).hasMessageContaining("weak");
    }
}
