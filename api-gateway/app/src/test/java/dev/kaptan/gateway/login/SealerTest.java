package dev.kaptan.gateway.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;

class SealerTest {

    private final PrivateKey key = newKey();
    private final Sealer sealer = sealer(key, "session");
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    SealerTest() throws GeneralSecurityException {}

    @Test
    void sealingAgainDoesNotExtendTheLifetime() {
        var sealed = sealer.seal(Json.object().put("user", "ann"));
        now = now.plus(Duration.ofMinutes(59));
        var again = sealer.seal(sealer.open(sealed));
        assertThat(Json.text(sealer.open(again), "user")).isEqualTo("ann");

        now = now.plus(Duration.ofMinutes(1));
        assertThat(sealer.open(again)).isNull();
    }

    @Test
    void opensOnlyWhatItsKeySealedForItsPurpose() throws GeneralSecurityException {
        var sealed = sealer.seal(Json.object());

        assertThat(sealer(key, "session").open(sealed)).isNotNull();
        assertThat(sealer(key, "request").open(sealed)).isNull();
        assertThat(sealer(newKey(), "session").open(sealed)).isNull();
        for (int length = 0; length < sealed.length(); length++) {
            assertThat(sealer.open(sealed.substring(0, length))).isNull();
        }
    }

    private Sealer sealer(PrivateKey shared, String purpose) {
        return new Sealer(shared, purpose, Duration.ofHours(1), () -> now);
    }

    private static PrivateKey newKey() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
    }
}
