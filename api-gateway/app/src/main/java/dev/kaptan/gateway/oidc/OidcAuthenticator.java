package dev.kaptan.gateway.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Authenticates OIDC ID tokens from the issuers that the administrator trusts. */
public final class OidcAuthenticator implements TokenAuthenticator {

    /** Upstream's clock skew allowance, applied only to {@code nbf}. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

    private record TrustedIssuer(OidcIssuer issuer, JwksSource keys, JwtDecoder decoder) {}

    private final Map<String, TrustedIssuer> issuers = new HashMap<>();
    private final Clock clock;

    OidcAuthenticator(
            Collection<OidcIssuer> trusted, Function<OidcIssuer, JwksSource> keys, Clock clock) {
        this.clock = clock;
        for (OidcIssuer issuer : trusted) {
            JwksSource source = keys.apply(issuer);
            issuers.put(issuer.url(), new TrustedIssuer(issuer, source, decoder(issuer, source)));
        }
    }

    /**
     * Creates an authenticator for the trusted issuers.
     *
     * @param before the previous authenticator, or null. Its cached keys are reused for providers
     *     with unchanged connection settings, because a provider may be down right now
     */
    static OidcAuthenticator of(
            Collection<OidcIssuer> trusted, @Nullable OidcAuthenticator before, Clock clock) {
        return new OidcAuthenticator(
                trusted,
                issuer -> {
                    JwksSource known = before == null ? null : before.keysOf(issuer);
                    return known == null
                            ? new JwksSource(
                                    issuer, OidcProviderClient.of(issuer.authorities()), clock)
                            : known;
                },
                clock);
    }

    private @Nullable JwksSource keysOf(OidcIssuer issuer) {
        TrustedIssuer known = issuers.get(issuer.url());
        return known != null
                        && known.issuer().discovery().equals(issuer.discovery())
                        && known.issuer().authorities().equals(issuer.authorities())
                ? known.keys()
                : null;
    }

    /** Verifies an ID token. Returns null if it is not from a trusted issuer. */
    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (issuers.isEmpty()) {
            return null;
        }
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            String issuer = jwt.getJWTClaimsSet().getIssuer();
            TrustedIssuer trusted = issuer == null ? null : issuers.get(issuer);
            if (trusted == null) {
                return null;
            }
            requireValidTimeAndAudience(decode(jwt, trusted), trusted.issuer());
            var tree = Json.parseObject(jwt.getPayload().toBytes());
            return new Identity(trusted.issuer().rules().user(tree), audiences);
        } catch (ParseException e) {
            return null;
        }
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

    private static Jwt decode(SignedJWT jwt, TrustedIssuer trusted) {
        JWSAlgorithm algorithm = jwt.getHeader().getAlgorithm();
        if (!trusted.issuer().algorithms().contains(algorithm.getName())) {
            throw new InvalidTokenException("signatures with " + algorithm + " are not accepted");
        }
        try {
            return trusted.keys()
                    .withRefresh(() -> trusted.decoder().decode(jwt.getParsedString()));
        } catch (JwtException e) {
            throw new InvalidTokenException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks the token's validity period and audience. Spring's timestamp validator is not used,
     * because it would also allow clock skew for {@code exp}.
     */
    private void requireValidTimeAndAudience(Jwt jwt, OidcIssuer issuer) {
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
