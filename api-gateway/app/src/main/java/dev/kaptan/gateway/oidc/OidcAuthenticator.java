package dev.kaptan.gateway.oidc;

import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import org.jspecify.annotations.Nullable;

import java.text.ParseException;
import java.time.Clock;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Authenticates OIDC ID tokens from the issuers that the administrator trusts. */
public final class OidcAuthenticator implements TokenAuthenticator {

    private final Map<String, OidcProvider> issuers = new LinkedHashMap<>();

    OidcAuthenticator(
            Collection<OidcIssuer> trusted,
            Function<OidcIssuer, JwksSource> keys,
            Function<String, ReservedNames> reserved,
            Clock clock) {
        for (OidcIssuer issuer : trusted) {
            issuers.put(
                    issuer.url(),
                    new OidcProvider(
                            issuer, keys.apply(issuer), reserved.apply(issuer.url()), clock));
        }
    }

    /**
     * Creates an authenticator for the trusted issuers.
     *
     * @param before the previous authenticator, or null. Its cached keys are reused for providers
     *     with unchanged connection settings, because a provider may be down right now
     */
    static OidcAuthenticator of(
            Collection<OidcIssuer> trusted,
            @Nullable OidcAuthenticator before,
            Function<String, ReservedNames> reserved,
            Clock clock) {
        return new OidcAuthenticator(
                trusted,
                issuer -> {
                    JwksSource known = before == null ? null : before.keysOf(issuer);
                    return known == null
                            ? new JwksSource(
                                    issuer, OidcProviderClient.of(issuer.authorities()), clock)
                            : known;
                },
                reserved,
                clock);
    }

    private @Nullable JwksSource keysOf(OidcIssuer issuer) {
        OidcProvider known = issuers.get(issuer.url());
        return known == null ? null : known.keysFor(issuer);
    }

    /** Returns the providers in the order of their configuration. */
    public List<OidcProvider> providers() {
        return List.copyOf(issuers.values());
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
            OidcProvider trusted = issuer == null ? null : issuers.get(issuer);
            return trusted == null ? null : new Identity(trusted.user(jwt), audiences);
        } catch (ParseException e) {
            return null;
        }
    }
}
