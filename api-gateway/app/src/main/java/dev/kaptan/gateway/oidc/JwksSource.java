package dev.kaptan.gateway.oidc;

import static com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator.noRefresh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetUnavailableException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.OutageTolerantJWKSetSource;
import com.nimbusds.jose.jwk.source.RateLimitedJWKSetSource;
import com.nimbusds.jose.jwk.source.RefreshAheadCachingJWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.service.httpclient.BoundedHttpCall;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The public keys of one OIDC issuer, cached by the Nimbus JOSE library. Keys older than ten
 * minutes are refreshed in the background, so that revoked keys disappear. The last fetched keys
 * stay valid while the provider is unreachable. Keys are fetched at most twice in ten seconds.
 */
final class JwksSource implements JWKSource<SecurityContext> {

    private static final Logger LOG = LoggerFactory.getLogger(JwksSource.class);

    /** Requests wait this long for another request's fetch, which gets two documents. */
    private static final Duration FETCH_TIMEOUT = OidcProviderClient.TIMEOUT.multipliedBy(2);

    private static final Duration FETCH_INTERVAL = Duration.ofSeconds(10);
    private static final Duration REFRESH_AGE = Duration.ofMinutes(10);
    private static final Duration MAX_AGE = Duration.ofHours(1);

    /** Fetches a document from the provider. */
    @FunctionalInterface
    interface DocumentFetcher {
        byte[] get(URI uri) throws IOException, InterruptedException;
    }

    private final OidcIssuer issuer;
    private final InstantSource clock;
    private final JWKSetSource<SecurityContext> cache;
    private volatile @Nullable String lastFailure;
    private volatile @Nullable ObjectNode lastMetadata;

    JwksSource(OidcIssuer issuer, DocumentFetcher documents, InstantSource clock) {
        this.issuer = issuer;
        this.clock = clock;
        var tolerant =
                new OutageTolerantJWKSetSource<>(new Discovery(documents), Long.MAX_VALUE, null);
        cache =
                new RefreshAheadCachingJWKSetSource<>(
                        new RateLimitedJWKSetSource<>(tolerant, FETCH_INTERVAL.toMillis(), null),
                        MAX_AGE.toMillis(),
                        FETCH_TIMEOUT.toMillis(),
                        MAX_AGE.minus(REFRESH_AGE).toMillis(),
                        /* scheduled= */ false,
                        Executors.newVirtualThreadPerTaskExecutor(),
                        /* shutdownExecutorOnClose= */ true,
                        null);
    }

    @Override
    public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context)
            throws KeySourceException {
        List<JWK> found = selector.select(cache.getJWKSet(noRefresh(), clock.millis(), context));
        if (found.isEmpty()) {
            var ids = selector.getMatcher().getKeyIDs();
            String missing =
                    "has no key " + (ids == null ? "for this algorithm" : String.join(", ", ids));
            throw new KeySourceException(
                    lastFailure == null ? issuer.url() + " " + missing : lastFailure);
        }
        return found;
    }

    /**
     * Verifies a token, and retries once with refreshed keys if that fails. Nimbus refreshes only
     * for an unknown key ID, but some providers reuse the ID for a new key.
     */
    Jwt withRefresh(Supplier<Jwt> verification) {
        JWKSet before = keys(noRefresh());
        if (before == null) {
            throw new JwtException(failure());
        }
        try {
            return verification.get();
        } catch (JwtException e) {
            if (keys(JWKSetCacheRefreshEvaluator.referenceComparison(before)) == null) {
                throw e;
            }
            return verification.get();
        }
    }

    /** Returns the discovery document that led to the current keys. */
    ObjectNode metadata() throws IOException {
        var metadata = keys(noRefresh()) == null ? null : lastMetadata;
        if (metadata == null) {
            throw new IOException(failure());
        }
        return metadata;
    }

    private String failure() {
        return requireNonNullElse(lastFailure, issuer.url() + " timed out");
    }

    /** Returns the issuer's keys, or null if a required fetch fails or is rate-limited. */
    private @Nullable JWKSet keys(JWKSetCacheRefreshEvaluator refresh) {
        try {
            return cache.getJWKSet(refresh, clock.millis(), null);
        } catch (KeySourceException e) {
            return null;
        }
    }

    /** Fetches the keys that the issuer's discovery document points to. */
    private final class Discovery implements JWKSetSource<SecurityContext> {

        private final DocumentFetcher documents;

        Discovery(DocumentFetcher documents) {
            this.documents = documents;
        }

        @Override
        public JWKSet getJWKSet(
                JWKSetCacheRefreshEvaluator refresh, long now, @Nullable SecurityContext context)
                throws JWKSetUnavailableException {
            try {
                var metadata = Json.parseObject(documents.get(issuer.discovery()));
                String named = Json.text(metadata, "issuer");
                if (!named.equals(issuer.url())) {
                    throw new IOException("its metadata names a different issuer, " + named);
                }
                byte[] keys = documents.get(URI.create(Json.text(metadata, "jwks_uri")));
                lastFailure = null;
                lastMetadata = metadata;
                return JWKSet.parse(new String(keys, UTF_8));
            } catch (IOException
                    | ParseException
                    | MalformedBodyException
                    | IllegalArgumentException e) {
                String reason = BoundedHttpCall.describe(e);
                lastFailure = "cannot get the keys of " + issuer.url() + ": " + reason;
                LOG.warn("Failed to fetch the keys of {}: {}", issuer.url(), reason);
                throw new JWKSetUnavailableException(lastFailure, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JWKSetUnavailableException("interrupted", e);
            }
        }

        @Override
        public void close() {}
    }
}
