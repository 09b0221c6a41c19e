package dev.kaptan.gateway.login;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.gateway.oidc.OidcProvider;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken;
import org.springframework.security.oauth2.client.oidc.web.logout.OidcClientInitiatedLogoutSuccessHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestRedirectFilter;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.client.web.OAuth2LoginAuthenticationFilter;
import org.springframework.security.oauth2.core.AbstractOAuth2Token;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.FilterChainProxy;
import org.springframework.security.web.util.matcher.AnyRequestMatcher;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.security.PrivateKey;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The filters of Spring Security's {@code oauth2Login} for one provider. They take forms, and
 * respond with JSON where they would redirect or use an HTTP session:
 *
 * <ul>
 *   <li>{@code authorization/oidc} returns the provider's {@code location} and a sealed {@code
 *       request}.
 *   <li>{@code code} takes that {@code request} and the provider's response. It returns an ID
 *       {@code token}, the seconds in which it {@code expiresIn}, and a sealed {@code session}.
 *   <li>{@code refresh} takes the {@code session}, and returns the same three.
 *   <li>{@code logout} takes the {@code session}, and returns the {@code location} that ends it.
 * </ul>
 *
 * <p>Failures are {@link ApiException}s: 401 if the user must sign in again, 503 for the
 * provider's.
 */
final class LoginFlow {

    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(15);
    private static final Duration SESSION_LIFETIME = Duration.ofHours(12);
    private static final String EXPIRED = "Your session has expired. Sign in again.";

    private final ProviderClient client;
    private final ClientRegistrationRepository registrations;
    private final SealedRequestRepository requests;
    private final Sealer sessions;
    private final Clock clock;

    LoginFlow(
            OidcProvider provider, LoginProperties properties, PrivateKey sharedKey, Clock clock) {
        this.client = new ProviderClient(provider, properties);
        this.registrations =
                id -> id.equals(ProviderClient.REGISTRATION) ? client.registration() : null;
        // After a change of the configuration, one provider must not get the secrets of another.
        var owner = " of " + client.clientId() + " at " + provider.url();
        this.requests =
                new SealedRequestRepository(
                        new Sealer(sharedKey, "login request" + owner, REQUEST_LIFETIME, clock));
        this.sessions = new Sealer(sharedKey, "login session" + owner, SESSION_LIFETIME, clock);
        this.clock = clock;
    }

    Filter filters() {
        return new FilterChainProxy(
                new DefaultSecurityFilterChain(
                        AnyRequestMatcher.INSTANCE, authorization(), code(), session()));
    }

    private Filter authorization() {
        var filter =
                new OAuth2AuthorizationRequestRedirectFilter(
                        registrations, LoginFilter.PATH + "/authorization");
        filter.setAuthorizationRequestRepository(requests);
        filter.setAuthorizationRedirectStrategy((request, response, location) ->
                JsonResponse.write(
                        response,
                        Json.object()
                                .put("location", location)
                                .put(
                                        SealedRequestRepository.NAME,
                                        (String)
                                                request.getAttribute(
                                                        SealedRequestRepository.NAME))));
        filter.setAuthenticationFailureHandler((_, _, failure) -> {
            throw failed(failure);
        });
        return filter;
    }

    private Filter code() {
        var clients = new RequestScopedClients();
        var filter =
                new OAuth2LoginAuthenticationFilter(
                        registrations, clients, LoginFilter.PATH + "/code");
        filter.setAuthorizationRequestRepository(requests);
        filter.setAuthenticationManager(new ProviderManager(client.codeFlow()));
        filter.setAuthenticationSuccessHandler((request, response, user) -> {
            var idToken = ((OidcUser) requireNonNull(user.getPrincipal())).getIdToken();
            OAuth2AuthorizedClient tokens =
                    clients.loadAuthorizedClient(ProviderClient.REGISTRATION, user, request);
            respond(
                    response,
                    Json.object().put("sub", idToken.getSubject()),
                    idToken,
                    tokens.getRefreshToken());
        });
        filter.setAuthenticationFailureHandler((_, _, failure) -> {
            throw failed(failure);
        });
        return filter;
    }

    private Filter session() {
        return (request, response, next) -> {
            var http = (HttpServletRequest) request;
            switch (http.getRequestURI()) {
                case LoginFilter.PATH + "/refresh" -> refresh(http, (HttpServletResponse) response);
                case LoginFilter.PATH + "/logout" -> logout(http, (HttpServletResponse) response);
                default -> next.doFilter(request, response);
            }
        };
    }

    /** OpenID Connect Core 1.0, section 12. */
    private void refresh(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var session = open(request);
        if (!session.has("refreshToken")) {
            throw unauthorized(EXPIRED);
        }
        try {
            var tokens = client.refresh(Json.text(session, "refreshToken"));
            var idToken =
                    tokens.getAdditionalParameters().get("id_token") instanceof String text
                            ? client.verify(text)
                            : null;
            if (idToken == null || !Json.text(session, "sub").equals(idToken.getSubject())) {
                throw unauthorized(EXPIRED);
            }
            respond(response, session, idToken, tokens.getRefreshToken());
        } catch (OAuth2AuthorizationException e) {
            throw e.getError().getErrorCode().equals("invalid_grant")
                    ? unauthorized(EXPIRED)
                    : failed(e.getError());
        } catch (JwtException e) {
            throw failed(new OAuth2Error("invalid_id_token", e.getMessage(), null));
        }
    }

    /**
     * OpenID Connect RP-Initiated Logout 1.0. If the provider lacks it, the location is the web UI.
     */
    private void logout(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        var session = open(request);
        var idToken =
                new OidcIdToken(
                        Json.text(session, "idToken"),
                        null,
                        null,
                        Map.of("sub", Json.text(session, "sub")));
        var handler = new OidcClientInitiatedLogoutSuccessHandler(registrations);
        handler.setPostLogoutRedirectUri(ProviderClient.REDIRECT_URI);
        handler.setDefaultTargetUrl("/ui/");
        handler.setRedirectStrategy((_, _, location) ->
                JsonResponse.write(response, Json.object().put("location", location)));
        handler.onLogoutSuccess(
                request,
                response,
                new OAuth2AuthenticationToken(
                        new DefaultOidcUser(List.of(), idToken),
                        List.of(),
                        ProviderClient.REGISTRATION));
    }

    private ObjectNode open(HttpServletRequest request) {
        var session = sessions.open(request.getParameter("session"));
        if (session == null) {
            throw unauthorized(EXPIRED);
        }
        return session;
    }

    private void respond(
            HttpServletResponse response,
            ObjectNode session,
            AbstractOAuth2Token idToken,
            @Nullable OAuth2RefreshToken refreshToken)
            throws IOException {
        session.put("idToken", idToken.getTokenValue());
        if (refreshToken != null) {
            session.put("refreshToken", refreshToken.getTokenValue());
        }
        var lifetime = Duration.between(clock.instant(), requireNonNull(idToken.getExpiresAt()));
        JsonResponse.write(
                response,
                Json.object()
                        .put("token", idToken.getTokenValue())
                        .put("expiresIn", lifetime.toSeconds())
                        .put("session", sessions.seal(session)));
    }

    private static ApiException failed(AuthenticationException failure) {
        if (failure instanceof OAuth2AuthenticationException rejected) {
            return failed(rejected.getError());
        }
        return failure.getCause() instanceof ApiException cause
                ? cause
                : ApiException.badRequest(String.valueOf(failure.getMessage()));
    }

    private static ApiException failed(OAuth2Error error) {
        var reason = requireNonNullElse(error.getDescription(), error.getErrorCode());
        return switch (error.getErrorCode()) {
            case "authorization_request_not_found", "invalid_state_parameter", "invalid_nonce" ->
                    unauthorized(
                            "This sign-in was not started in this tab, or has expired. Sign in"
                                    + " again.");
            case "invalid_token_response" -> ProviderClient.unavailable(reason);
            default -> unauthorized("The sign-in failed: " + reason);
        };
    }

    private static ApiException unauthorized(String message) {
        return ApiException.of(new Status(Status.FAILURE, message, "Unauthorized", null, 401));
    }

    /** Passes the tokens from the login filter to its success handler. */
    private static final class RequestScopedClients implements OAuth2AuthorizedClientRepository {

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        public <T extends OAuth2AuthorizedClient> T loadAuthorizedClient(
                String id, Authentication user, HttpServletRequest request) {
            return (T) request.getAttribute(id);
        }

        @Override
        public void saveAuthorizedClient(
                OAuth2AuthorizedClient client,
                Authentication user,
                HttpServletRequest request,
                HttpServletResponse response) {
            request.setAttribute(client.getClientRegistration().getRegistrationId(), client);
        }

        @Override
        public void removeAuthorizedClient(
                String id,
                Authentication user,
                HttpServletRequest request,
                HttpServletResponse response) {
            request.removeAttribute(id);
        }
    }
}
