package dev.kaptan.api.engine.server.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.server.exchange.FakeExchange;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

class AuthenticationFailureThrottleTest {

    private static final TokenAuthenticator.Identity ANN =
            new TokenAuthenticator.Identity(User.of("ann"), List.of());
    private static final String PROXY = "192.0.2.1";

    private final AtomicLong now = new AtomicLong();
    private final List<Long> pauses = new ArrayList<>();
    private final AuthenticationFailureThrottle failures =
            new AuthenticationFailureThrottle(now::get, pauses::add);

    private void fail(int times, String address) {
        for (int i = 0; i < times; i++) {
            failures.await(address);
        }
    }

    @Test
    void theFirstFailuresAreNotDelayedAndLaterOnesIncreasinglyAre() {
        fail(10, PROXY);
        assertThat(pauses).isEmpty();
        fail(12, PROXY);
        assertThat(pauses)
                .startsWith(100L, 200L, 300L)
                .endsWith(900L, 1000L, 1000L, 1000L)
                .hasSize(12);
    }

    @Test
    void theDelayDecaysOverTime() {
        fail(15, PROXY);
        pauses.clear();
        now.addAndGet(Duration.ofSeconds(15).toNanos());
        fail(10, PROXY);
        assertThat(pauses).isEmpty();
    }

    @Test
    void countsFailuresPerNetwork() {
        fail(30, "2001:db8:1:2:0:0:0:1");
        pauses.clear();
        fail(1, "2001:db8:1:3:0:0:0:1");
        fail(1, PROXY);
        assertThat(pauses).isEmpty();
        fail(1, "[2001:db8:1:2:9:9:9:9]");
        assertThat(pauses).containsExactly(1000L);
    }

    /** Many clients may share an address, and one of them may be misconfigured. */
    @Test
    void validCredentialsAreNeverDelayed() throws Exception {
        var authenticator =
                new CredentialAuthenticator(
                                CertificateAuthenticator.NONE,
                                (token, audiences) -> token.equals("good") ? ANN : null,
                                new AccessListeners(Plugins.NONE),
                                failures)
                        .orAnonymous(path -> true);
        for (int i = 0; i < 30; i++) {
            assertThatThrownBy(() -> authenticator.authenticate(from(PROXY, "bad")))
                    .hasMessage("Unauthorized");
        }
        assertThat(pauses).hasSize(20);
        assertThat(authenticator.authenticate(from(PROXY, "good")).user().name()).isEqualTo("ann");
        assertThat(pauses).hasSize(20);
    }

    private static FakeExchange from(String address, String token) {
        return new FakeExchange(address, Map.of("Authorization", "Bearer " + token));
    }
}
