package dev.kaptan.gateway.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.http.HttpClient;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** A trusted identity provider, which verifies its ID tokens. Thread-safe. */
public final class OidcProvider {

    /** Upstream's clock skew allowance, applied only to {@code nbf}. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

    private final OidcIssuer issuer;
    private final JwksSource keys;
    private final JwtDecoder decoder;
    private final Clock clock;

    OidcProvider(OidcIssuer issuer, JwksSource keys, Clock clock) {
        this.issuer = issuer;
        this.keys = keys;
        this.decoder = decoder(issuer, keys);
        this.clock = clock;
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
            var decoded = decode(jwt);
            user(jwt, decoded);
            return decoded;
        } catch (ParseException e) {
            throw new InvalidTokenException("the token is not a signed JWT");
        }
    }

    /** Verifies a token that names this issuer. */
    User user(SignedJWT jwt) {
        return user(jwt, decode(jwt));
    }

    private User user(SignedJWT jwt, Jwt decoded) {
        requireValidTimeAndAudience(decoded);
        return issuer.rules().user(Json.parseObject(jwt.getPayload().toBytes()));
    }

    /** Returns the cached keys, if they are also those of an issuer with these settings. */
    @Nullable JwksSource keysFor(OidcIssuer other) {
        return issuer.discovery().equals(other.discovery())
                        && issuer.authorities().equals(other.authorities())
                ? keys
                : null;
    }

    /**
     * Returns a decoder that checks only the signature. Like upstream, it accepts any {@code typ}
     * header.
     */
    private static JwtDecoder decoder(OidcIssuer issuer, JwksSource keys) {
        var algorithms =
                issuer.algorithms().stream().map(JWSAlgorithm::parse).collect(Collectors.toSet());
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(algorithms, keys));
        processor.setJWSTypeVerifier((_, _) -> {});
        processor.setJWTClaimsSetVerifier((_, _) -> {});
        var decoder = new NimbusJwtDecoder(processor);
        decoder.setJwtValidator(_ -> OAuth2TokenValidatorResult.success());
        return decoder;
    }

    private Jwt decode(SignedJWT jwt) {
        JWSAlgorithm algorithm = jwt.getHeader().getAlgorithm();
        if (!issuer.algorithms().contains(algorithm.getName())) {
            throw new InvalidTokenException("signatures with " + algorithm + " are not accepted");
        }
        try {
            return keys.withRefresh(() -> decoder.decode(jwt.getParsedString()));
        } catch (JwtException e) {
            throw new InvalidTokenException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks the token's validity period and audience. Spring's timestamp validator is not used,
     * because it would also allow clock skew for {@code exp}.
     */
    private void requireValidTimeAndAudience(Jwt jwt) {
        Instant now = clock.instant();
        Instant expires = jwt.getExpiresAt();
        if (expires == null || !expires.isAfter(now)) {
            throw new InvalidTokenException("the token has expired");
        }
        Instant begins = jwt.getNotBefore();
        if (begins != null && begins.isAfter(now.plus(LEEWAY))) {
            throw new InvalidTokenException("the token is not valid yet");
        }
        List<String> audiences = jwt.getAudience();
        if (audiences == null || audiences.stream().noneMatch(issuer.audiences()::contains)) {
            throw new InvalidTokenException(
                    "expected one of the audiences "
                            + issuer.audiences()
                            + " but got "
                            + audiences);
        }
    }
}
