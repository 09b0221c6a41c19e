package dev.kaptan.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;
import dev.kaptan.service.httpclient.BoundedHttpCall;
import dev.kaptan.service.httpclient.EnvironmentProxySelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Calls the endpoints of a provider, only over HTTPS. It connects with the first call. */
final class OidcClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int RANDOM_BYTES = 32;
    private static final EnvironmentProxySelector PROXIES =
            EnvironmentProxySelector.FROM_PROCESS_ENV;

    /** The errors after which a refresh token may still be valid. */
    private static final Set<String> OUTAGES = Set.of("server_error", "temporarily_unavailable");

    /** An OAuth 2.0 error response. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final String error;

        private RefusedException(String error, String message) {
            super(message);
            this.error = error;
        }

        /** Keycloak has a code of its own for a user who may not have offline tokens. */
        boolean concernsScopes() {
            return error.equals("invalid_scope") || error.equals("not_allowed");
        }
    }

    private final String issuer;
    private final String clientId;
    private final @Nullable String secret;

    private final @Nullable Path authority;
    private @Nullable HttpClient http;
    private @Nullable ObjectNode metadata;

    OidcClient(String issuer, String clientId, @Nullable String secret, @Nullable Path authority) {
        if (!issuer.startsWith("https://")) {
            throw new UserException("--issuer-url must be an https URL, not " + issuer);
        }
        this.issuer = issuer;
        this.clientId = clientId;
        this.secret = secret;

        this.authority = authority;
    }

    /** Returns a state or a PKCE verifier. */
    static String randomText() {
        var bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns those scopes for groups and for refresh tokens that the provider offers. */
    List<String> offeredOptionalScopes() throws IOException, InterruptedException {
        return Stream.of("groups", "offline_access")
                .filter(Json.strings(metadata().path("scopes_supported"))::contains)
                .toList();
    }

    /** Returns the parameters that begin either flow, with a PKCE challenge (RFC 7636). */
    Map<String, String> authorizationRequest(List<String> scopes, String verifier) {
        return new HashMap<>(
                Map.of(
                        "client_id",
                        clientId,
                        "scope",
                        String.join(" ", scopes),
                        "code_challenge",
                        Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(verifier)),
                        "code_challenge_method",
                        "S256"));
    }

    static String encode(Map<String, String> form) {
        return form.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Returns the URL that the discovery document has under this name. */
    String endpoint(String name) throws IOException, InterruptedException {
        var url = Json.text(metadata(), name);
        if (!url.startsWith("https://")) {
            throw new IOException(issuer + " has no " + name + " with an https URL");
        }
        return url;
    }

    private ObjectNode metadata() throws IOException, InterruptedException {
        if (metadata == null) {
            var found =
                    send(
                            PROXIES.request(
                                            Urls.parse(
                                                    issuer.replaceFirst("/$", "")
                                                            + "/.well-known/openid-configuration"))
                                    .build());
            requireIssuer(Json.text(requireSuccess(found), "issuer"));
            metadata = found;
        }
        return metadata;
    }

    private void requireIssuer(String named) throws IOException {
        if (!named.equals(issuer)) {
            throw new IOException(
                    "the provider's issuer is %s, not %s: correct --issuer-url"
                            .formatted(named, issuer));
        }
    }

    /** Returns the endpoint's response, which may be an OAuth 2.0 error. */
    ObjectNode post(String endpoint, Map<String, String> parameters)
            throws IOException, InterruptedException {
        var form = new HashMap<>(parameters);
        form.put("client_id", clientId);
        if (secret != null) {
            form.put("client_secret", secret);
        }
        return send(
                PROXIES.request(Urls.parse(endpoint(endpoint)))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(encode(form)))
                        .build());
    }

    /** Reads a response of the token endpoint. */
    Tokens tokens(ObjectNode response) throws IOException {
        var tokens = Tokens.of(requireSuccess(response));
        requireIssuer(tokens.issuer());
        return tokens;
    }

    /** Returns null if the user must sign in again. */
    @Nullable Tokens refresh(Tokens old) throws IOException, InterruptedException {
        if (old.refreshToken().isEmpty()) {
            return null;
        }
        var response =
                post(
                        "token_endpoint",
                        Map.of("grant_type", "refresh_token", "refresh_token", old.refreshToken()));
        if (OUTAGES.contains(Json.text(response, "error"))) {
            requireSuccess(response);
        }
        if (!response.has("id_token")) {
            return null;
        }
        return tokens(
                response.has("refresh_token")
                        ? response
                        : response.put("refresh_token", old.refreshToken()));
    }

    /** RFC 7009, if the provider supports it. */
    void revoke(Tokens tokens) throws IOException, InterruptedException {
        if (!tokens.refreshToken().isEmpty() && metadata().has("revocation_endpoint")) {
            requireSuccess(post("revocation_endpoint", Map.of("token", tokens.refreshToken())));
        }
    }

    ObjectNode requireSuccess(ObjectNode response) throws IOException {
        if (response.has("error")) {
            throw new RefusedException(
                    Json.text(response, "error"),
                    issuer
                            + " refused: "
                            + response.path("error_description")
                                    .asString(Json.text(response, "error")));
        }
        return response;
    }

    private ObjectNode send(HttpRequest request) throws IOException, InterruptedException {
        if (http == null) {
            var authorities = authority == null ? "" : FileLimit.SETTINGS.readString(authority);
            http = PROXIES.client(PemFiles.trusting(authorities, UnaryOperator.identity())).build();
        }
        try {
            var response = BoundedHttpCall.send(http, request, MAX_RESPONSE_BYTES, TIMEOUT);
            var body = objectOrEmpty(response.body());
            int status = response.statusCode();
            if (status == 200 || body.has("error")) {
                return body;
            }
            if (status == 400 || status == 401 || status == 403) {
                return body.put("error", "status " + status);
            }
            throw new IOException("status " + status);
        } catch (IOException e) {
            throw new IOException(
                    "cannot call " + request.uri() + ": " + BoundedHttpCall.describe(e), e);
        }
    }

    private static ObjectNode objectOrEmpty(byte[] body) {
        try {
            return Json.parseObject(body);
        } catch (MalformedBodyException e) {
            return Json.object();
        }
    }
}
