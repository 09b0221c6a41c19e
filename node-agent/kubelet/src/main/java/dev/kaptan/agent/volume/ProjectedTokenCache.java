package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches service account tokens, and requests a new one after 80% of a token's lifetime or after a
 * day. If that fails, a token is used until it expires. In a terminating namespace, which rejects
 * every request, a Pod keeps the tokens that it has and requests no more.
 */
public final class ProjectedTokenCache implements TokenSource {
    private static final Duration MAX_AGE = Duration.ofHours(24);

    private record TokenKey(String uid, @Nullable String audience, long seconds) {}

    private final TokenSource source;
    private final InstantSource clock;
    private final Map<TokenKey, ServiceAccountToken> tokens = new ConcurrentHashMap<>();

    /** The rejections because of a terminating namespace, by Pod UID. */
    private final Map<String, RuntimeException> finalRejections = new ConcurrentHashMap<>();

    public ProjectedTokenCache(TokenSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    @Override
    public ServiceAccountToken request(Pod pod, @Nullable String audience, long seconds) {
        var key = new TokenKey(pod.getMetadata().getUid(), audience, seconds);
        var token = tokens.get(key);
        if (token != null && !requiresRefresh(token)) {
            return token;
        }
        var rejection = finalRejections.get(key.uid());
        if (rejection == null) {
            try {
                var fresh = source.request(pod, audience, seconds);
                tokens.put(key, fresh);
                return fresh;
            } catch (RuntimeException e) {
                if (!FailureMessage.isNamespaceTerminating(e)) {
                    if (token != null && clock.instant().isBefore(token.expiresAt())) {
                        return token;
                    }
                    throw e;
                }
                finalRejections.put(key.uid(), e);
                rejection = e;
            }
        }
        if (token == null) {
            throw rejection;
        }
        return token;
    }

    void forget(String uid) {
        finalRejections.remove(uid);
        tokens.keySet().removeIf(key -> key.uid().equals(uid));
    }

    private boolean requiresRefresh(ServiceAccountToken token) {
        var age = Duration.between(token.issuedAt(), clock.instant());
        var lifetime = Duration.between(token.issuedAt(), token.expiresAt());
        return age.compareTo(MAX_AGE) > 0
                || age.multipliedBy(10).compareTo(lifetime.multipliedBy(8)) > 0;
    }
}
