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
 * Caches the user of a token for ten seconds, as upstream does. Verifying the signature and reading
 * the service account costs more than most requests. Rejections are not cached.
 */
final class CachingTokenAuthenticator implements TokenAuthenticator {

    private static final Duration TTL = Duration.ofSeconds(10);

    /** The cache is cleared above this size, so that many tokens cannot fill the heap. */
    private static final int MAX_ENTRIES = 4096;

    private final Supplier<TokenAuthenticator> verifier;
    private final Clock clock;
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

    private record CacheEntry(Identity identity, long untilMillis) {}

    CachingTokenAuthenticator(Supplier<TokenAuthenticator> verifier, Clock clock) {
        this.verifier = verifier;
        this.clock = clock;
    }

    /**
     * Authenticates a token. The cache is used only if {@code audiences} is empty, which means that
     * the token is for this API server.
     */
    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (!audiences.isEmpty()) {
            return verifier.get().authenticate(token, audiences);
        }
        var cached = cache.get(token);
        if (cached != null && clock.millis() < cached.untilMillis) {
            return cached.identity;
        }
        return verify(token);
    }

    private @Nullable Identity verify(String token) {
        long until = clock.millis() + TTL.toMillis();
        var identity = verifier.get().authenticate(token, List.of());
        if (identity == null) {
            cache.remove(token);
            return null;
        }
        if (cache.size() >= MAX_ENTRIES) {
            cache.clear();
        }
        cache.put(token, new CacheEntry(identity, until));
        return identity;
    }
}
