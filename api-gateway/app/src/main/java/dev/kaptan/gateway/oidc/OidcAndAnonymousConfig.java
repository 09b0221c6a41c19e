package dev.kaptan.gateway.oidc;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.gateway.security.AnonymousAccess;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;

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
            Path file,
            @Nullable OidcAndAnonymousConfig before,
            Function<String, ReservedNames> reserved,
            Clock clock) {
        var configuration = AuthenticationConfigFile.read(file);
        return new OidcAndAnonymousConfig(
                OidcAuthenticator.of(
                        configuration.issuers(),
                        before == null ? null : before.tokens(),
                        reserved,
                        clock),
                configuration.anonymous());
    }

    /**
     * Creates the configuration from the legacy {@code --oidc-*} settings.
     *
     * @throws IllegalArgumentException naming the invalid setting
     */
    public static OidcAndAnonymousConfig of(
            OidcSettings provider, Function<String, ReservedNames> reserved, Clock clock) {
        return new OidcAndAnonymousConfig(
                OidcAuthenticator.of(List.of(provider.issuer()), null, reserved, clock), null);
    }
}
