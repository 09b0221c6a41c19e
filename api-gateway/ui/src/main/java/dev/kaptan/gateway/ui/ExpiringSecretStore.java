package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * Issues random secrets that each identify a user until they expire. Only their hashes are kept,
 * and only in this process.
 */
final class ExpiringSecretStore {

    /** The maximum number of valid secrets, so that users cannot fill the heap. */
    private static final int MAX_ENTRIES = 1000;

    private static final int RANDOM_BYTES = 32;
    private static final int RETRY_AFTER_SECONDS = 60;

    private final String prefix;
    private final Duration ttl;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, IssuedSecret> valid = new ConcurrentHashMap<>();

    private record IssuedSecret(SessionUser sessionUser, long untilMillis) {}

    /** Creates an empty store. {@code random} must be cryptographically secure. */
    ExpiringSecretStore(String prefix, Duration ttl, InstantSource clock, RandomGenerator random) {
        this.prefix = prefix;
        this.ttl = ttl;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Issues a secret that expires no later than the user's login.
     *
     * @throws ApiException if too many secrets are valid at once
     */
    String issue(SessionUser sessionUser) {
        long now = clock.millis();
        valid.values().removeIf(issuedSecret -> issuedSecret.untilMillis <= now);
        if (valid.size() >= MAX_ENTRIES) {
            throw ApiException.tooManyRequests(
                    "too many concurrent web UI logins", RETRY_AFTER_SECONDS);
        }
        var bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        var secret = prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        long until = Math.min(now + ttl.toMillis(), sessionUser.expiry().toEpochMilli());
        valid.put(hash(secret), new IssuedSecret(sessionUser, until));
        return secret;
    }

    /** Returns the user of a secret, or null if it is unknown or expired. */
    @Nullable SessionUser lookup(String secret) {
        return secret.startsWith(prefix) ? ifValid(valid.get(hash(secret))) : null;
    }

    /**
     * Returns the user and invalidates the secret. Only one of several concurrent callers gets the
     * user.
     */
    @Nullable SessionUser redeem(String secret) {
        return ifValid(valid.remove(hash(secret)));
    }

    void revoke(String login) {
        valid.values().removeIf(issuedSecret -> issuedSecret.sessionUser.login().equals(login));
    }

    void clear() {
        valid.clear();
    }

    private @Nullable SessionUser ifValid(@Nullable IssuedSecret issuedSecret) {
        return issuedSecret == null || issuedSecret.untilMillis <= clock.millis()
                ? null
                : issuedSecret.sessionUser;
    }

    static String hash(String secret) {
        return Base64.getEncoder().encodeToString(Sha256.of(secret));
    }
}
