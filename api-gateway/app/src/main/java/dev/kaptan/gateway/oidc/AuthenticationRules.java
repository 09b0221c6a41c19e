package dev.kaptan.gateway.oidc;

import dev.kaptan.gateway.security.AnonymousAccess;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * Whose tokens open the API, and which requests need none.
 *
 * @param anonymous null where nothing is said of requests without credentials
 */
public record AuthenticationRules(OidcAuthenticator tokens, @Nullable AnonymousAccess anonymous) {

    /**
     * @param file upstream's {@code AuthenticationConfiguration}
     * @param before what it said until now; null at the start
     * @throws IllegalArgumentException naming the file and the field, where it cannot be used
     */
    public static AuthenticationRules read(
            Path file, @Nullable AuthenticationRules before, Clock clock) {
        var configuration = AuthenticationConfigFile.read(file);
        return new AuthenticationRules(
                OidcAuthenticator.of(
                        configuration.issuers(), before == null ? null : before.tokens(), clock),
                configuration.anonymous());
    }

    /**
     * @param provider null where there is none
     * @throws IllegalArgumentException naming the setting that cannot be used
     */
    public static AuthenticationRules of(@Nullable OidcSettings provider, Clock clock) {
        List<OidcIssuer> issuers = provider == null ? List.of() : List.of(provider.issuer());
        return new AuthenticationRules(OidcAuthenticator.of(issuers, null, clock), null);
    }
}
