package dev.kaptan.gateway.login;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.util.List;

/**
 * Single sign-on for the web UI and Swagger UI, through a provider that {@code oidc.*} or {@code
 * authentication-config} trusts. Register {@code https://HOST/ui/} there as the redirect URI.
 *
 * @param enabled whether the UIs offer it, if a provider is trusted
 * @param issuerUrl the provider; defaults to the first trusted one
 * @param providerName the name on the sign-in button; defaults to the provider's host
 * @param clientId the OAuth 2.0 client; defaults to the provider's first audience
 * @param clientSecret its secret; absent for a public client
 * @param scopes the scopes to request. Some providers issue a refresh token only for {@code
 *     offline_access}
 */
public record LoginProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String issuerUrl,
        @Nullable String providerName,
        @Nullable String clientId,
        @Nullable String clientSecret,
        @DefaultValue({"openid", "profile", "email"}) List<String> scopes) {

    public LoginProperties {
        scopes = List.copyOf(scopes);
        if (!scopes.contains("openid")) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.login.scopes must include openid, but is " + scopes);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "LoginProperties[issuerUrl=%s, clientId=%s]".formatted(issuerUrl, clientId);
    }
}
