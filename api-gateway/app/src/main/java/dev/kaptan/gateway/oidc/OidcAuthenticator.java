package dev.kaptan.gateway.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Authenticates OIDC ID tokens from the issuers that the administrator trusts. */
public final class OidcAuthenticator implements TokenAuthenticator {

    /** Upstream's clock skew allowance, applied only to {@code nbf}. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

    private record TrustedIssuer(OidcIssuer issuer, JwksCache keys) {}

    private final Map<String, TrustedIssuer> issuers = new HashMap<>();
    private final Clock clock;

    OidcAuthenticator(
            Collection<OidcIssuer> trusted, Function<OidcIssuer, JwksCache> keys, Clock clock) {
        this.clock = clock;
        for (OidcIssuer issuer : trusted) {
            issuers.put(issuer.url(), new TrustedIssuer(issuer, keys.apply(issuer)));
        }
    }

    /**
     * @param before the previous authenticator or null; its cached keys are kept for providers with
     *     unchanged connection settings, which may be down right now
     */
    static OidcAuthenticator of(
            Collection<OidcIssuer> trusted, @Nullable OidcAuthenticator before, Clock clock) {
        return new OidcAuthenticator(
                trusted,
                issuer -> {
                    JwksCache known = before == null ? null : before.keysOf(issuer);
                    return known == null
                            ? new JwksCache(
                                    issuer,
                                    OidcProviderClient.of(issuer.authorities()),
                                    System::nanoTime)
                            : known;
                },
                clock);
    }

    private @Nullable JwksCache keysOf(OidcIssuer issuer) {
        TrustedIssuer known = issuers.get(issuer.url());
        return known != null
                        && known.issuer().discovery().equals(issuer.discovery())
                        && known.issuer().authorities().equals(issuer.authorities())
                ? known.keys()
                : null;
    }

    /** Returns null for tokens of other issuers, leaving them to other authenticators. */
    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        if (issuers.isEmpty()) {
            return null;
        }
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            JWTClaimsSet claims = jwt.getJWTClaimsSet();
            TrustedIssuer trusted =
                    claims.getIssuer() == null ? null : issuers.get(claims.getIssuer());
            if (trusted == null) {
                return null;
            }
            requireSigned(jwt, trusted);
            requireValidTimeAndAudience(claims, trusted.issuer());
            var tree = Json.parseObject(jwt.getPayload().toBytes());
            return new Identity(trusted.issuer().rules().user(tree), audiences);
        } catch (ParseException e) {
            return null;
        }
    }

    private static void requireSigned(SignedJWT jwt, TrustedIssuer trusted) {
        JWSAlgorithm algorithm = jwt.getHeader().getAlgorithm();
        if (!trusted.issuer().algorithms().contains(algorithm.getName())) {
            throw new InvalidTokenException("signatures with " + algorithm + " are not accepted");
        }
        JwksCache keys = trusted.keys();
        if (!isSigned(jwt, keys) && !(keys.refreshAndCompare() && isSigned(jwt, keys))) {
            throw new InvalidTokenException("invalid signature");
        }
    }

    private static boolean isSigned(SignedJWT jwt, JwksCache keys) {
        for (JWK key : keys.of(jwt.getHeader())) {
            try {
                JWSVerifier verifier = verifier(key, jwt.getHeader().getAlgorithm());
                if (verifier != null && jwt.verify(verifier)) {
                    return true;
                }
            } catch (JOSEException e) {
                throw new InvalidTokenException("invalid signature: " + e.getMessage());
            }
        }
        return false;
    }

    /**
     * The key type must match the algorithm, so that a public key is never used as a shared secret.
     */
    private static @Nullable JWSVerifier verifier(JWK key, JWSAlgorithm algorithm)
            throws JOSEException {
        return switch (key) {
            case RSAKey rsa when JWSAlgorithm.Family.RSA.contains(algorithm) ->
                    new RSASSAVerifier(rsa);
            case ECKey ec when JWSAlgorithm.Family.EC.contains(algorithm) -> new ECDSAVerifier(ec);
            default -> null;
        };
    }

    private void requireValidTimeAndAudience(JWTClaimsSet claims, OidcIssuer issuer) {
        Instant now = clock.instant();
        Date expires = claims.getExpirationTime();
        if (expires == null || !expires.toInstant().isAfter(now)) {
            throw new InvalidTokenException("the token has expired");
        }
        Date begins = claims.getNotBeforeTime();
        if (begins != null && begins.toInstant().isAfter(now.plus(LEEWAY))) {
            throw new InvalidTokenException("the token is not valid yet");
        }
        if (claims.getAudience().stream().noneMatch(issuer.audiences()::contains)) {
            throw new InvalidTokenException(
                    "expected one of the audiences "
                            + issuer.audiences()
                            + " but got "
                            + claims.getAudience());
        }
    }
}
