package dev.kaptan.gateway.login;

import dev.kaptan.api.model.json.Json;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.web.AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;

import java.util.Set;

/**
 * Keeps an authorization request, with its state, nonce and PKCE verifier, in the browser tab that
 * began the login. The tab gets it sealed, and sends it back as the parameter {@value #NAME}.
 */
record SealedRequestRepository(Sealer sealer)
        implements AuthorizationRequestRepository<OAuth2AuthorizationRequest> {

    /** Also the request attribute that has the result of saving. */
    static final String NAME = "request";

    @Override
    public void saveAuthorizationRequest(
            OAuth2AuthorizationRequest saved,
            HttpServletRequest request,
            HttpServletResponse response) {
        var state =
                Json.object()
                        .put("authorizationUri", saved.getAuthorizationUri())
                        .put("clientId", saved.getClientId())
                        .put("redirectUri", saved.getRedirectUri())
                        .put("state", saved.getState());
        saved.getScopes().forEach(state.putArray("scopes")::add);
        var attributes = state.putObject("attributes");
        saved.getAttributes().forEach((name, value) -> attributes.put(name, (String) value));
        request.setAttribute(NAME, sealer.seal(state));
    }

    /** Spring Security compares the state with that of the provider's response. */
    @Override
    public @Nullable OAuth2AuthorizationRequest loadAuthorizationRequest(
            HttpServletRequest request) {
        var state = sealer.open(request.getParameter(NAME));
        if (state == null) {
            return null;
        }
        return OAuth2AuthorizationRequest.authorizationCode()
                .authorizationUri(Json.text(state, "authorizationUri"))
                .clientId(Json.text(state, "clientId"))
                .redirectUri(Json.text(state, "redirectUri"))
                .state(Json.text(state, "state"))
                .scopes(Set.copyOf(Json.strings(state.path("scopes"))))
                .attributes(all ->
                        state.path("attributes")
                                .forEachEntry((name, value) -> all.put(name, value.asString())))
                .build();
    }

    /** The tab forgets the request, and the provider accepts its code only once. */
    @Override
    public @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(
            HttpServletRequest request, HttpServletResponse response) {
        return loadAuthorizationRequest(request);
    }
}
