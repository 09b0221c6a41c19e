package dev.kaptan.gateway.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.webhook.WebhookResponseCache;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.service.Sha256;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves groups that a verified token only refers to (OpenID Connect Core, section 5.6.2). A user
 * whose groups are unknown is rejected, because a rule may deny one of them. Thread-safe.
 */
final class DistributedClaims {
    private static final Logger LOG = LoggerFactory.getLogger(DistributedClaims.class);

    /** How long upstream caches the user of a token. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(10);

    private final OidcIssuer issuer;
    private final Clock clock;
    private final Map<String, JwtVerifier> verifiers = new ConcurrentHashMap<>();
    private final WebhookResponseCache<ObjectNode> resolved =
            new WebhookResponseCache<>(System::nanoTime);
    private @Nullable HttpClient client;

    DistributedClaims(OidcIssuer issuer, JwtVerifier own, Clock clock) {
        this.issuer = issuer;
        this.clock = clock;
        verifiers.put(issuer.url(), own);
    }

    /**
     * Adds the missing claims from which the groups are mapped.
     *
     * @throws InvalidTokenException if that fails
     */
    void resolveGroups(ObjectNode claims) {
        for (var reference : claims.path("_claim_names").properties()) {
            var name = reference.getKey();
            if (!claims.has(name) && issuer.rules().groups().uses(name)) {
                claims.set(
                        name,
                        resolve(
                                name,
                                claims.path("_claim_sources")
                                        .path(reference.getValue().asString(""))));
            }
        }
    }

    private JsonNode resolve(String name, JsonNode source) {
        try {
            var key = Sha256.hex(source.toString());
            var claims = resolved.get(key);
            if (claims == null) {
                claims =
                        verified(
                                SignedJWT.parse(
                                        source.has("endpoint")
                                                ? fetch(source)
                                                : Json.text(source, "JWT")));
                resolved.put(key, claims, CACHE_TTL);
            }
            if (!claims.has(name)) {
                throw new IOException("its source does not have it");
            }
            return claims.path(name);
        } catch (IOException
                | ParseException
                | IllegalArgumentException
                | InvalidTokenException e) {
            var reason =
                    "cannot resolve the distributed claim %s: %s"
                            .formatted(name, BoundedHttpCall.describe(e));
            LOG.warn("Refused a token of {}: {}", issuer.url(), reason);
            throw new InvalidTokenException(reason);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InvalidTokenException("interrupted");
        }
    }

    private String fetch(JsonNode source) throws IOException, InterruptedException {
        var body =
                OidcProviderClient.get(
                        client(),
                        EnvironmentProxySelector.FROM_PROCESS_ENV,
                        URI.create(Json.text(source, "endpoint")),
                        Json.text(source, "access_token"),
                        OidcProviderClient.TIMEOUT);
        return new String(body, UTF_8).strip();
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client =
                    OidcProviderClient.httpClient(
                            issuer.authorities(), EnvironmentProxySelector.FROM_PROCESS_ENV);
        }
        return client;
    }

    /**
     * As upstream, any issuer may sign the claims, since the trusted one has named their source.
     */
    private ObjectNode verified(SignedJWT jwt) throws ParseException {
        verifiers
                .computeIfAbsent(
                        String.valueOf(jwt.getJWTClaimsSet().getIssuer()),
                        url -> {
                            var other = issuer.at(url);
                            return new JwtVerifier(
                                    other,
                                    new JwksSource(
                                            other,
                                            OidcProviderClient.of(other.authorities()),
                                            clock),
                                    clock);
                        })
                .verify(jwt);
        return Json.parseObject(jwt.getPayload().toBytes());
    }
}
