package dev.kaptan.gateway.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;

import jakarta.servlet.http.HttpServletRequest;

import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.ProviderManager;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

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

    @Test
    void aRejectedTokenIsNotPassedToTheNextProvider() {
        var filter =
                filter(
                        (token, audiences) -> {
                            throw new TokenAuthenticator.InvalidTokenException("expired");
                        },
                        (token, audiences) -> ANN);

        assertThatThrownBy(() -> filter.doFilter(from(PROXY, "expired"), null, null))
                .isInstanceOf(BadCredentialsException.class);
    }

    private AuthenticationFilter filter(TokenAuthenticator... authenticators) {
        var providers =
                Stream.of(authenticators)
                        .<AuthenticationProvider>map(BearerTokenAuthenticationProvider::new);
        return new AuthenticationFilter(
                new ProviderManager(providers.toList()),
                () -> AnonymousAccess.everywhere(true),
                failures);
    }

    /** Many clients may share an address, and one of them may be misconfigured. */
    @Test
    void validCredentialsAreNeverDelayed() throws Exception {
        var filter = filter((token, audiences) -> token.equals("good") ? ANN : null);
        for (int i = 0; i < 30; i++) {
            assertThatThrownBy(() -> filter.doFilter(from(PROXY, "bad"), null, null))
                    .isInstanceOf(BadCredentialsException.class);
        }
        assertThat(pauses).hasSize(20);
        var served = new ArrayList<String>();

        filter.doFilter(
                from(PROXY, "good"),
                null,
                (request, response) -> served.add(UserAuthenticationToken.current().name()));

        assertThat(served).containsExactly("ann");
        assertThat(pauses).hasSize(20);
    }

    private static HttpServletRequest from(String address, String token) {
        return (HttpServletRequest)
                Proxy.newProxyInstance(
                        AuthenticationFailureThrottleTest.class.getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "getRemoteAddr" -> address;
                                    case "getHeader" -> "Bearer " + token;
                                    default -> null;
                                });
    }
}
