package dev.kaptan.gateway.oidc;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;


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
 * The public keys of one issuer. They are fetched with the first token, when a token names a key
 * that is not known, and again after ten minutes, so that withdrawn ones go. A provider that is
 * slow or gone delays only tokens whose key is not known, by a few seconds, and is asked once in
 * ten seconds.
 */
final class JwksCache {

    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(10);
    private static final Duration FRESH = Duration.ofMinutes(10);

    /** Reads a document of the provider. */
    @FunctionalInterface
    interface DocumentFetcher {
        byte[] get(URI uri) throws IOException, InterruptedException;
    }

    /**
     * @param ever whether the provider was asked
     * @param asked when it was asked last, in nanoseconds
     * @param failure why it gave no keys; empty if it did
     */
    private record FetchResult(JWKSet keys, boolean ever, long asked, String failure) {}

    private final OidcIssuer issuer;
    private final DocumentFetcher documents;
    private final LongSupplier nanoClock;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile FetchResult known = new FetchResult(new JWKSet(), false, 0, "");

    JwksCache(OidcIssuer issuer, DocumentFetcher documents, LongSupplier nanoClock) {
        this.issuer = issuer;
        this.documents = documents;
        this.nanoClock = nanoClock;
    }

    /**
     * Those that can have signed a token.
     *
     * @throws InvalidTokenException where there are none
     */
    List<JWK> of(JWSHeader header) {
        List<JWK> found = select(header);
        if (found.isEmpty()) {
            ask(true);
            found = select(header);
        } else if (olderThan(FRESH)) {
            Thread.ofVirtual().name("keys of " + issuer.url()).start(() -> ask(false));
        }
        if (found.isEmpty()) {
            String failure = known.failure();
            throw new InvalidTokenException(
                    failure.isEmpty()
                            ? issuer.url() + " has no key " + header.getKeyID()
                            : "no keys of " + issuer.url() + ": " + failure);
        }
        return found;
    }

    /** Asks again, unless that was just done: a new key may have the name of the old one. */
    boolean renew() {
        JWKSet before = known.keys();
        ask(true);
        return known.keys() != before;
    }

    private List<JWK> select(JWSHeader header) {
        return new JWKSelector(JWKMatcher.forJWSHeader(header)).select(known.keys());
    }

    private boolean olderThan(Duration age) {
        FetchResult now = known;
        return !now.ever() || nanoClock.getAsLong() - now.asked() >= age.toNanos();
    }

    /** One asks, the others wait for the answer, or go on with what is known. */
    private void ask(boolean patiently) {
        try {
            if (!asking.tryLock(patiently ? PATIENCE.toMillis() : 0, TimeUnit.MILLISECONDS)) {
                return;
            }
            try {
                if (olderThan(BETWEEN_QUESTIONS)) {
                    fetch();
                }
            } finally {
                asking.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void fetch() throws InterruptedException {
        FetchResult before = known;
        try {
            var metadata = Json.parseObject(documents.get(issuer.discovery()));
            String named = Json.text(metadata, "issuer");
            if (!named.equals(issuer.url())) {
                throw new IOException("its metadata names another issuer, " + named);
            }
            byte[] keys = documents.get(URI.create(Json.text(metadata, "jwks_uri")));
            known =
                    new FetchResult(
                            JWKSet.parse(new String(keys, UTF_8)), true, nanoClock.getAsLong(), "");
        } catch (IOException | ParseException | MalformedBodyException | IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            LOG.warn("the keys of {} cannot be read: {}", issuer.url(), reason);
            known = new FetchResult(before.keys(), true, nanoClock.getAsLong(), reason);
        }
    }
}
