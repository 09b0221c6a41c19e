package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Web UI login for users who have a client certificate but no token: a single-use code is exchanged
 * for a bearer token. Codes may appear in links, because they are worthless after use. Codes and
 * tokens do not survive a restart of this process.
 */
public final class WebUiSessions {

    static final String TOKEN_PREFIX = "kaptan-ui-";
    static final Duration CODE_TTL = Duration.ofMinutes(15);
    static final Duration SESSION_TTL = Duration.ofHours(12);

    private final ExpiringSecretStore codes;
    private final ExpiringSecretStore sessions;

    /** Creates the session store. {@code random} must be cryptographically secure. */
    public WebUiSessions(InstantSource clock, RandomGenerator random) {
        codes = new ExpiringSecretStore("", CODE_TTL, clock, random);
        sessions = new ExpiringSecretStore(TOKEN_PREFIX, SESSION_TTL, clock, random);
    }

    /** Issues a single-use code for a user who has no certificate that could expire. */
    public String issueCode(User user) {
        return issueCode(new SessionUser(user, Instant.ofEpochMilli(Long.MAX_VALUE)));
    }

    /** Issues a single-use code for logging in as this user. */
    String issueCode(SessionUser sessionUser) {
        return codes.issue(sessionUser);
    }

    /**
     * Exchanges a code for a bearer token.
     *
     * @throws ApiException 410 if the code is used, expired or unknown
     */
    String redeemCode(String code) {
        var sessionUser = codes.redeem(code);
        if (sessionUser == null) {
            throw ApiException.expired("The code has already been used or has expired.");
        }
        return sessions.issue(sessionUser);
    }

    void revoke(String token) {
        sessions.redeem(token);
    }

    /** Revokes all codes and sessions. Call this when the trusted client CAs change. */
    public void revokeAll() {
        codes.clear();
        sessions.clear();
    }

    /**
     * Authenticates session tokens, which have no audience.
     *
     * @return null for other or expired tokens
     */
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        var sessionUser = sessions.lookup(token);
        return sessionUser == null ? null : new Identity(sessionUser.user(), audiences);
    }
}
