package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Remembers the user of a token for ten seconds, as upstream does. Verifying a signature and
 * reading the token's account costs more than most requests. Refusals are not remembered.
 */
final class CachingTokenAuthenticator implements TokenAuthenticator {

    private static final Duration REMEMBERED = Duration.ofSeconds(10);

    /** Above it all are forgotten, so that many tokens cannot fill the heap. */
    private static final int MOST = 4096;

    private final Supplier<TokenAuthenticator> verifier;
    private final Clock clock;
    private final Map<String, CacheEntry> known = new ConcurrentHashMap<>();

    private record CacheEntry(Identity identity, long untilMillis) {}

    CachingTokenAuthenticator(Supplier<TokenAuthenticator> verifier, Clock clock) {
        this.verifier = verifier;
        this.clock = clock;
    }

    /** Only what is meant for this API server is remembered: {@code audiences} is empty then. */
    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (!audiences.isEmpty()) {
            return verifier.get().authenticate(token, audiences);
        }
        var remembered = known.get(token);
        if (remembered != null && clock.millis() < remembered.untilMillis) {
            return remembered.identity;
        }
        return verify(token);
    }

    private @Nullable Identity verify(String token) {
        long until = clock.millis() + REMEMBERED.toMillis();
        var identity = verifier.get().authenticate(token, List.of());
        if (identity == null) {
            known.remove(token);
            return null;
        }
        if (known.size() >= MOST) {
            known.clear();
        }
        known.put(token, new CacheEntry(identity, until));
        return identity;
    }
}
