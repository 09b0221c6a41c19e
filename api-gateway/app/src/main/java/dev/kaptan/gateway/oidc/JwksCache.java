package dev.kaptan.gateway.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Caches the public keys of one OIDC issuer. They are fetched for the first token, for an unknown
 * key ID, and every ten minutes so that revoked keys disappear. A slow or unreachable provider
 * delays only tokens with an unknown key, by a few seconds, and is called at most once in ten
 * seconds.
 */
final class JwksCache {

    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MIN_FETCH_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    /** Fetches a document from the provider. */
    @FunctionalInterface
    interface DocumentFetcher {
        byte[] get(URI uri) throws IOException, InterruptedException;
    }

    /**
     * @param fetched whether a fetch was ever attempted
     * @param fetchedAtNanos the time of the last attempt, in nanoseconds
     * @param failure why it failed, or empty on success
     */
    private record FetchResult(JWKSet keys, boolean fetched, long fetchedAtNanos, String failure) {}

    private final OidcIssuer issuer;
    private final DocumentFetcher documents;
    private final LongSupplier nanoClock;
    private final ReentrantLock fetchLock = new ReentrantLock();
    private volatile FetchResult lastFetch = new FetchResult(new JWKSet(), false, 0, "");

    JwksCache(OidcIssuer issuer, DocumentFetcher documents, LongSupplier nanoClock) {
        this.issuer = issuer;
        this.documents = documents;
        this.nanoClock = nanoClock;
    }

    /**
     * Returns the keys that may have signed a token.
     *
     * @throws InvalidTokenException if there are none
     */
    List<JWK> of(JWSHeader header) {
        List<JWK> found = select(header);
        if (found.isEmpty()) {
            refresh(true);
            found = select(header);
        } else if (olderThan(MAX_AGE)) {
            Thread.ofVirtual().name("keys of " + issuer.url()).start(() -> refresh(false));
        }
        if (found.isEmpty()) {
            String failure = lastFetch.failure();
            throw new InvalidTokenException(
                    failure.isEmpty()
                            ? issuer.url() + " has no key " + header.getKeyID()
                            : "cannot get the keys of " + issuer.url() + ": " + failure);
        }
        return found;
    }

    /**
     * Fetches the keys again unless that was just done, because a new key may reuse the old key's
     * ID.
     */
    boolean refreshAndCompare() {
        JWKSet before = lastFetch.keys();
        refresh(true);
        return lastFetch.keys() != before;
    }

    private List<JWK> select(JWSHeader header) {
        return new JWKSelector(JWKMatcher.forJWSHeader(header)).select(lastFetch.keys());
    }

    private boolean olderThan(Duration age) {
        FetchResult now = lastFetch;
        return !now.fetched() || nanoClock.getAsLong() - now.fetchedAtNanos() >= age.toNanos();
    }

    /** One thread fetches, while the others either wait for it or use the cached keys. */
    private void refresh(boolean block) {
        try {
            if (!fetchLock.tryLock(block ? LOCK_TIMEOUT.toMillis() : 0, TimeUnit.MILLISECONDS)) {
                return;
            }
            try {
                if (olderThan(MIN_FETCH_INTERVAL)) {
                    fetch();
                }
            } finally {
                fetchLock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void fetch() throws InterruptedException {
        FetchResult before = lastFetch;
        try {
            var metadata = Json.parseObject(documents.get(issuer.discovery()));
            String named = Json.text(metadata, "issuer");
            if (!named.equals(issuer.url())) {
                throw new IOException("its metadata names a different issuer, " + named);
            }
            byte[] keys = documents.get(URI.create(Json.text(metadata, "jwks_uri")));
            lastFetch =
                    new FetchResult(
                            JWKSet.parse(new String(keys, UTF_8)), true, nanoClock.getAsLong(), "");
        } catch (IOException
                | ParseException
                | MalformedBodyException
                | IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            LOG.warn("Failed to fetch the keys of {}: {}", issuer.url(), reason);
            lastFetch = new FetchResult(before.keys(), true, nanoClock.getAsLong(), reason);
        }
    }
}
