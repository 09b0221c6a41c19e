package dev.kaptan.gateway.login;

import static java.util.Objects.requireNonNullElse;

import com.nimbusds.jose.util.JSONObjectUtils;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.oidc.OidcProvider;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.client.RestClient;

import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;

/** Configures Spring Security's OAuth 2.0 client for one trusted provider. Thread-safe. */
final class ProviderClient {

    static final String REGISTRATION = "oidc";

    /** The web UI completes the login. No request can name another address. */
    static final String REDIRECT_URI = "{baseUrl}/ui/";

    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final OidcProvider provider;
    private final LoginProperties properties;
    private final RestClientAuthorizationCodeTokenResponseClient codes =
            new RestClientAuthorizationCodeTokenResponseClient();
    private final RestClientRefreshTokenTokenResponseClient refreshes =
            new RestClientRefreshTokenTokenResponseClient();

    ProviderClient(OidcProvider provider, LoginProperties properties) {
        this.provider = provider;
        this.properties = properties;
        var http = restClient(provider);
        codes.setRestClient(http);
        refreshes.setRestClient(http);
    }

    private static RestClient restClient(OidcProvider provider) {
        var requests = new JdkClientHttpRequestFactory(provider.newHttpClient());
        requests.setReadTimeout(TIMEOUT);
        return RestClient.builder()
                .requestFactory(requests)
                .configureMessageConverters(converters ->
                        converters
                                .addCustomConverter(new FormHttpMessageConverter())
                                .addCustomConverter(
                                        new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
                .requestInterceptor((request, body, call) -> {
                    EnvironmentProxySelector.FROM_PROCESS_ENV
                            .credentials(request.getURI())
                            .forEach(request.getHeaders()::set);
                    try {
                        return call.execute(request, body);
                    } catch (IOException e) {
                        throw unavailable(provider.url() + ": " + BoundedHttpCall.describe(e));
                    }
                })
                .build();
    }

    String clientId() {
        return requireNonNullElse(properties.clientId(), provider.audiences().getFirst());
    }

    /**
     * @throws ApiException 503 if the provider's discovery document is unavailable or invalid
     */
    ClientRegistration registration() {
        try {
            var metadata = provider.metadata();
            for (var endpoint :
                    List.of("authorization_endpoint", "token_endpoint", "end_session_endpoint")) {
                if (metadata.has(endpoint)
                        && !Json.text(metadata, endpoint).startsWith("https://")) {
                    throw new IOException("its " + endpoint + " is not an https URL");
                }
            }
            var registration =
                    ClientRegistrations.fromOidcConfiguration(
                                    JSONObjectUtils.parse(metadata.toString()))
                            .registrationId(REGISTRATION)
                            .clientId(clientId())
                            .scope(properties.scopes())
                            .redirectUri(REDIRECT_URI)
                            .clientSettings(
                                    ClientRegistration.ClientSettings.builder()
                                            .requireProofKey(true)
                                            .build());
            var secret = requireNonNullElse(properties.clientSecret(), "");
            return secret.isEmpty()
                    ? registration
                            .clientAuthenticationMethod(ClientAuthenticationMethod.NONE)
                            .build()
                    : registration.clientSecret(secret).build();
        } catch (IOException | ParseException | IllegalArgumentException e) {
            throw unavailable(String.valueOf(e.getMessage()));
        }
    }

    /** Exchanges a code for tokens. The user is that of the ID token, as for the API. */
    AuthenticationProvider codeFlow() {
        var flow =
                new OidcAuthorizationCodeAuthenticationProvider(
                        codes, user -> new DefaultOidcUser(List.of(), user.getIdToken()));
        flow.setJwtDecoderFactory(_ -> this::verify);
        return flow;
    }

    OAuth2AccessTokenResponse refresh(String refreshToken) {
        // Kaptan does not keep access tokens, and this one is not sent.
        var unused = new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "none", null, null);
        return refreshes.getTokenResponse(
                new OAuth2RefreshTokenGrantRequest(
                        registration(), unused, new OAuth2RefreshToken(refreshToken, null)));
    }

    /**
     * @throws BadJwtException unless the API accepts the ID token and it was issued to this client
     */
    Jwt verify(String idToken) {
        try {
            var jwt = provider.verify(idToken);
            for (var error : new OidcIdTokenValidator(registration()).validate(jwt).getErrors()) {
                throw new BadJwtException(String.valueOf(error.getDescription()));
            }
            return jwt;
        } catch (InvalidTokenException e) {
            throw new BadJwtException(String.valueOf(e.getMessage()), e);
        }
    }

    static ApiException unavailable(String reason) {
        return ApiException.serviceUnavailable("Cannot use the identity provider: " + reason);
    }
}
