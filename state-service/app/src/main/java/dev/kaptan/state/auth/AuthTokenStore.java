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

    private final Map<String, TokenEntry> holders = new ConcurrentHashMap<>();
    private final Clock clock;
    private final Duration life;

    /**
     * @param life of a token since its last use
     */
    public AuthTokenStore(Clock clock, Duration life) {
        this.clock = clock;
        this.life = life;
    }

    /** Takes a token over that some member has issued; one that is too old stays unknown. */
    public void issued(String token, String user, long issuedMillis) {
        long expires = issuedMillis + life.toMillis();
        if (expires > clock.millis()) {
            holders.put(token, new TokenEntry(user, expires));
        }
    }

    /** The user of a token, null if the token is unknown or has expired. Renews the token. */
    public @Nullable String use(String token) {
        long now = clock.millis();
        var holder =
                holders.computeIfPresent(
                        token,
                        (key, each) ->
                                each.expiresMillis <= now
                                        ? null
                                        : new TokenEntry(each.user, now + life.toMillis()));
        return holder == null ? null : holder.user;
    }

    /** Forgets what a change makes worthless. */
    public void changed(AuthChange change) {
        switch (change) {
            case AuthChange.Disable disable -> holders.clear();
            case AuthChange.DeleteUser(var name) -> forget(name);
            case AuthChange.ChangePassword(var name, var hash) -> forget(name);
            default -> {}
        }
    }

    /** Forgets what has expired; to be called now and then. */
    public void tidy() {
        long now = clock.millis();
        holders.values().removeIf(each -> each.expiresMillis <= now);
    }

    private void forget(String user) {
        holders.values().removeIf(each -> each.user.equals(user));
    }
}
