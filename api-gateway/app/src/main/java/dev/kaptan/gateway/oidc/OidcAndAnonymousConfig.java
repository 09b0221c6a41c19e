package dev.kaptan.gateway.oidc;

import dev.kaptan.gateway.security.AnonymousAccess;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * The trusted OIDC issuers and the anonymous access settings.
 *
 * @param anonymous null if anonymous access is not configured
 */
public record OidcAndAnonymousConfig(
        OidcAuthenticator tokens, @Nullable AnonymousAccess anonymous) {

    /**
     * Reads the configuration from a file.
     *
     * @param file upstream's {@code AuthenticationConfiguration}
     * @param before the previous configuration, or null at startup
     * @throws IllegalArgumentException naming the file and field, if the configuration is invalid
     */
    public static OidcAndAnonymousConfig read(
            Path file, @Nullable OidcAndAnonymousConfig before, Clock clock) {
        var configuration = AuthenticationConfigFile.read(file);
        return new OidcAndAnonymousConfig(
                OidcAuthenticator.of(
                        configuration.issuers(), before == null ? null : before.tokens(), clock),
                configuration.anonymous());
    }

    /**
     * Creates the configuration from the legacy {@code --oidc-*} settings.
     *
     * @param provider the OIDC provider, or null if there is none
     * @throws IllegalArgumentException naming the invalid setting
     */
    public static OidcAndAnonymousConfig of(@Nullable OidcSettings provider, Clock clock) {
        List<OidcIssuer> issuers = provider == null ? List.of() : List.of(provider.issuer());
        return new OidcAndAnonymousConfig(OidcAuthenticator.of(issuers, null, clock), null);
    }
}
