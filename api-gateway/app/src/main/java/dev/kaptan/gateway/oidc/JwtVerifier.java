package dev.kaptan.gateway.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;

import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the signature, the validity period and the audience of one issuer's JWTs. Thread-safe. */
final class JwtVerifier {
    /** Upstream's clock skew allowance, applied only to {@code nbf}. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

    private final OidcIssuer issuer;
    private final JwksSource keys;
    private final JwtDecoder decoder;
    private final Clock clock;

    JwtVerifier(OidcIssuer issuer, JwksSource keys, Clock clock) {
        this.issuer = issuer;
        this.keys = keys;
        this.decoder = decoder(issuer, keys);
        this.clock = clock;
    }

    /**
     * @throws InvalidTokenException with the reason
     */
    Jwt verify(SignedJWT jwt) {
        var decoded = decode(jwt);
        requireValidTimeAndAudience(decoded);
        return decoded;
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
