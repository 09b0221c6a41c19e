package dev.kaptan.state.auth;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps tokens to users. As in etcd, tokens are not part of snapshots and expire when unused; a
 * client whose token is gone authenticates again.
 */
public final class AuthTokenStore {

    private record TokenEntry(String user, long expiresMillis) {}

    private final Map<String, TokenEntry> entries = new ConcurrentHashMap<>();
    private final Clock clock;
    private final Duration ttl;

    /** Creates a store in which a token expires {@code ttl} after its last use. */
    public AuthTokenStore(Clock clock, Duration ttl) {
        this.clock = clock;
        this.ttl = ttl;
    }

    /** Registers a token issued by any member. Ignores a token that has already expired. */
    public void register(String token, String user, long issuedMillis) {
        long expires = issuedMillis + ttl.toMillis();
        if (expires > clock.millis()) {
            entries.put(token, new TokenEntry(user, expires));
        }
    }

    /** Renews the token and returns its user, or null if the token is unknown or has expired. */
    public @Nullable String use(String token) {
        long now = clock.millis();
        var tokenEntry =
                entries.computeIfPresent(
                        token,
                        (key, each) ->
                                each.expiresMillis <= now
                                        ? null
                                        : new TokenEntry(each.user, now + ttl.toMillis()));
        return tokenEntry == null ? null : tokenEntry.user;
    }

    /** Removes the tokens that the change invalidates. */
    public void onAuthChange(AuthChange change) {
        switch (change) {
            case AuthChange.Disable disable -> entries.clear();
            case AuthChange.DeleteUser(var name) -> invalidateUser(name);
            case AuthChange.ChangePassword(var name, var hash) -> invalidateUser(name);
            default -> {}
        }
    }

    /** Removes expired tokens. Call this periodically. */
    public void removeExpired() {
        long now = clock.millis();
        entries.values().removeIf(each -> each.expiresMillis <= now);
    }

    private void invalidateUser(String user) {
        entries.values().removeIf(each -> each.user.equals(user));
    }
}
