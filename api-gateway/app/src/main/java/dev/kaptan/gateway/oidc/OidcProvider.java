package dev.kaptan.gateway.oidc;

import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.http.HttpClient;
import java.text.ParseException;
import java.time.Clock;
import java.util.List;

/** A trusted identity provider, which verifies its ID tokens. Thread-safe. */
public final class OidcProvider {

    private final OidcIssuer issuer;
    private final JwksSource keys;
    private final JwtVerifier verifier;
    private final DistributedClaims distributed;
    private final ReservedNames reserved;

    OidcProvider(OidcIssuer issuer, JwksSource keys, ReservedNames reserved, Clock clock) {
        this.issuer = issuer;
        this.keys = keys;
        this.verifier = new JwtVerifier(issuer, keys, clock);
        this.distributed = new DistributedClaims(issuer, verifier, clock);
        this.reserved = reserved;
    }

    /** Returns the exact {@code iss} claim of its tokens. */
    public String url() {
        return issuer.url();
    }

    /** Returns the accepted audiences, of which there is at least one. */
    public List<String> audiences() {
        return issuer.audiences();
    }

    /**
     * Returns the discovery document, which is cached with the keys. Do not change it.
     *
     * @throws IOException if the provider has never responded, or names another issuer
     */
    public ObjectNode metadata() throws IOException {
        return keys.metadata();
    }

    /** Returns a new client that trusts the provider's CA and uses the environment's proxy. */
    public HttpClient newHttpClient() {
        return OidcProviderClient.httpClient(
                issuer.authorities(), EnvironmentProxySelector.FROM_PROCESS_ENV);
    }

    /**
     * Applies all checks that the API applies to a bearer token.
     *
     * @throws InvalidTokenException with the reason, if the API would not accept it as this
     *     provider's
     */
    public Jwt verify(String token) {
        try {
            var jwt = SignedJWT.parse(token);
            String named = jwt.getJWTClaimsSet().getIssuer();
            if (!url().equals(named)) {
                throw new InvalidTokenException(
                        "the token's issuer is " + named + ", not " + url());
            }
            var decoded = verifier.verify(jwt);
            userOfVerified(jwt);
            return decoded;
        } catch (ParseException e) {
            throw new InvalidTokenException("the token is not a signed JWT");
        }
    }

    /** Verifies a token that names this issuer. */
    User user(SignedJWT jwt) {
        verifier.verify(jwt);
        return userOfVerified(jwt);
    }

    private User userOfVerified(SignedJWT jwt) {
        var claims = Json.parseObject(jwt.getPayload().toBytes());
        distributed.resolveGroups(claims);
        return reserved.check(issuer.rules().user(claims));
    }

    /** Returns the cached keys, if they are also those of an issuer with these settings. */
    @Nullable JwksSource keysFor(OidcIssuer other) {
        return issuer.discovery().equals(other.discovery())
                        && issuer.authorities().equals(other.authorities())
                ? keys
                : null;
    }
}
