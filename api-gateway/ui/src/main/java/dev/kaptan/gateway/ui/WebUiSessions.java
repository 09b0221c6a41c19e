package dev.kaptan.gateway.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Web UI login for users who have a client certificate but no token: a single-use code is exchanged
 * for a bearer token. Codes may appear in links, because they are worthless after use. Codes and
 * tokens do not survive a restart of this process, but an open page can resume its login (ADR 29).
 */
public final class WebUiSessions {

    static final String TOKEN_PREFIX = "kaptan-ui-";
    static final Duration CODE_TTL = Duration.ofMinutes(15);
    static final Duration SESSION_TTL = Duration.ofHours(12);

    private final ExpiringSecretStore codes;
    private final ExpiringSecretStore sessions;
    private final ResumableLogins resumable;
    private final Drafts drafts = new Drafts();
    private final InstantSource clock;
    private final RandomGenerator random;

    /** Creates the session store. {@code random} must be cryptographically secure. */
    public WebUiSessions(InstantSource clock, RandomGenerator random) {
        codes = new ExpiringSecretStore("", CODE_TTL, clock, random);
        sessions = new ExpiringSecretStore(TOKEN_PREFIX, SESSION_TTL, clock, random);
        resumable = new ResumableLogins(clock, random);
        this.clock = clock;
        this.random = random;
    }

    /**
     * Lets open pages resume their logins in the next process that has this file.
     *
     * @param scope what must be the same there: the trusted client CAs, and the address, because a
     *     page takes a response as proof that the server has the page's port
     */
    public void keepIn(Path file, Supplier<String> scope) {
        resumable.keepIn(file, scope);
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
    synchronized String redeemCode(String code) {
        var sessionUser = codes.redeem(code);
        if (sessionUser == null) {
            throw ApiException.expired("The code has already been used or has expired.");
        }
        return sessions.issue(sessionUser.endingBy(clock.instant().plus(SESSION_TTL)));
    }

    /** Returns the {@link LoginKey} of a valid token, and its user's drafts. */
    synchronized ObjectNode describe(String token) {
        var sessionUser = requireValid(token);
        return Json.object()
                .put("key", resumable.keyOf(token, sessionUser).base64())
                .set("drafts", drafts.of(sessionUser.user().name()));
    }

    /** Saves the drafts in a page's request. The response proves that its token is still valid. */
    synchronized byte[] saveDrafts(String token, byte[] request) {
        var sessionUser = requireValid(token);
        var key = resumable.keyOf(token, sessionUser);
        drafts.update(sessionUser.user().name(), Json.parseObject(key.open(request)));
        return key.seal(new byte[0], request, random);
    }

    /** Like {@link #saveDrafts}, for the token of an earlier process. The response has a code. */
    synchronized byte[] resume(String token, byte[] request) {
        var login = requireResumable(token);
        var changes = Json.parseObject(login.key().open(request));
        login.requireFirstUse(request);
        drafts.update(login.sessionUser().user().name(), changes);
        return login.key().seal(issueCode(login.sessionUser()).getBytes(UTF_8), request, random);
    }

    ResumableLogins.Resumable requireResumable(String token) {
        var login = resumable.find(token);
        if (login == null) {
            throw ApiException.unauthorized();
        }
        return login;
    }

    private SessionUser requireValid(String token) {
        var sessionUser = sessions.lookup(token);
        if (sessionUser == null) {
            throw ApiException.unauthorized();
        }
        return sessionUser;
    }

    /** Ends the login of a token of this or an earlier process, with all its other tokens. */
    synchronized void revoke(String token) {
        var saved = resumable.find(token);
        var sessionUser = saved == null ? sessions.lookup(token) : saved.sessionUser();
        if (sessionUser != null) {
            codes.revoke(sessionUser.login());
            sessions.revoke(sessionUser.login());
            resumable.revoke(sessionUser.login());
        }
    }

    /** Revokes all codes and sessions. Call this when the trusted client CAs change. */
    public synchronized void revokeAll() {
        codes.clear();
        sessions.clear();
        drafts.clear();
        resumable.clear();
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
