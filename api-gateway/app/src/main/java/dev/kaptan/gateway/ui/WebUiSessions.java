package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.Identity;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Sign-in of users who have a client certificate but no token to type: a code that works once
 * becomes a bearer token. Codes may stand in links, since they are worth nothing afterwards. Both
 * end with this process.
 */
public final class WebUiSessions {

    static final Duration CODE_LIFE = Duration.ofMinutes(15);
    static final Duration SESSION_LIFE = Duration.ofHours(12);

    private final ExpiringSecretStore codes;
    private final ExpiringSecretStore sessions;

    /**
     * @param random must be unpredictable
     */
    public WebUiSessions(InstantSource clock, RandomGenerator random) {
        codes = new ExpiringSecretStore("", CODE_LIFE, clock, random);
        sessions = new ExpiringSecretStore("kaptan-ui-", SESSION_LIFE, clock, random);
    }

    /** A code with which somebody can sign in as this user, once. */
    String invite(SessionUser guest) {
        return codes.issue(guest);
    }

    /**
     * A bearer token for a code.
     *
     * @throws ApiException 410 if the code was used, is too old, or never existed
     */
    String begin(String code) {
        var guest = codes.redeem(code);
        if (guest == null) {
            throw ApiException.expired("The code has been used already, or it is too old.");
        }
        return sessions.issue(guest);
    }

    void end(String token) {
        sessions.redeem(token);
    }

    /** For a time when certificates that users have shown may count no more. */
    public void endAll() {
        codes.endAll();
        sessions.endAll();
    }

    /**
     * An authenticator of the tokens, which name no audience.
     *
     * @return null for other tokens and for those that are too old
     */
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        var guest = sessions.guest(token);
        return guest == null ? null : new Identity(guest.user(), audiences);
    }
}
