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
 * Random secrets, each of which stands for a user until its time is over. This process alone knows
 * them, by their hashes.
 */
final class ExpiringSecretStore {

    /** Users could otherwise fill the heap. */
    private static final int MOST = 1000;

    private static final int RANDOM_BYTES = 32;
    private static final int RETRY_AFTER_SECONDS = 60;

    private final String prefix;
    private final Duration life;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, IssuedSecret> valid = new ConcurrentHashMap<>();

    private record IssuedSecret(SessionUser guest, long untilMillis) {}

    /**
     * @param prefix of every secret
     * @param random must be unpredictable
     */
    ExpiringSecretStore(String prefix, Duration life, InstantSource clock, RandomGenerator random) {
        this.prefix = prefix;
        this.life = life;
        this.clock = clock;
        this.random = random;
    }

    /**
     * A secret for a user, valid no longer than the user's certificate.
     *
     * @throws ApiException if too many are valid at a time
     */
    String issue(SessionUser guest) {
        long now = clock.millis();
        valid.values().removeIf(ticket -> ticket.untilMillis <= now);
        if (valid.size() >= MOST) {
            throw ApiException.tooManyRequests(
                    "too many people sign in to the page at a time", RETRY_AFTER_SECONDS);
        }
        var bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        var secret = prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        long until = Math.min(now + life.toMillis(), guest.until().toEpochMilli());
        valid.put(hash(secret), new IssuedSecret(guest, until));
        return secret;
    }

    /** The user that a secret stands for; null if it is unknown or too old. */
    @Nullable SessionUser guest(String secret) {
        return secret.startsWith(prefix) ? ifValid(valid.get(hash(secret))) : null;
    }

    /** The same, for the last time: of several callers only one gets the user. */
    @Nullable SessionUser redeem(String secret) {
        return ifValid(valid.remove(hash(secret)));
    }

    void endAll() {
        valid.clear();
    }

    private @Nullable SessionUser ifValid(@Nullable IssuedSecret ticket) {
        return ticket == null || ticket.untilMillis <= clock.millis() ? null : ticket.guest;
    }

    private static String hash(String secret) {
        return Base64.getEncoder().encodeToString(Sha256.of(secret));
    }
}
