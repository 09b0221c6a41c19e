package dev.kaptan.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An OIDC provider over TLS whose responses a test chooses, also those that a real one never gives.
 */
public final class FakeOidcProvider implements AutoCloseable {

    public final ObjectNode metadata = Json.object();
    volatile Duration keysDelay = Duration.ZERO;

    /** The token endpoint's response. It has status 400 if it has an {@code error}. */
    public volatile ObjectNode tokenResponse = Json.object();

    /** The form of the last token request, and its {@code Authorization} header. */
    public volatile Map<String, String> tokenRequest = Map.of();

    /** The query of the last authorization request. */
    public volatile Map<String, String> authorizationRequest = Map.of();

    /** The scopes that the client may not request, although the provider offers them. */
    public volatile List<String> forbiddenScopes = List.of();

    public final ObjectNode deviceResponse =
            Json.object()
                    .put("user_code", "ABCD")
                    .put("device_code", "device")
                    .put("expires_in", 600)
                    .put("interval", 1);

    private final RSAKey key = new RSAKeyGenerator(2048).keyID("k").generate();
    private final TestPki pki;
    private final HttpsServer server;

    public FakeOidcProvider(Path folder) throws IOException, JOSEException {
        pki = TestPki.in(folder, "provider-ca");
        server = pki.httpsServer("provider", "localhost");
        metadata.put("issuer", url())
                .put("jwks_uri", url() + "/keys")
                .put("authorization_endpoint", url() + "/authorize")
                .put("token_endpoint", url() + "/token")
                .put("end_session_endpoint", url() + "/logout")
                .put("device_authorization_endpoint", url() + "/device")
                .put("revocation_endpoint", url() + "/token")
                .putArray("subject_types_supported")
                .add("public");
        server.createContext(
                "/.well-known/openid-configuration", call -> respond(call, 200, metadata));
        server.createContext(
                "/keys",
                call -> {
                    try {
                        Thread.sleep(keysDelay);
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                    respond(call, 200, new JWKSet(key));
                });
        server.createContext(
                "/token",
                call -> {
                    var form = form(new String(call.getRequestBody().readAllBytes(), UTF_8));
                    form.put("Authorization", call.getRequestHeaders().getFirst("Authorization"));
                    tokenRequest = form;
                    respond(call, tokenResponse.has("error") ? 400 : 200, tokenResponse);
                });
        server.createContext("/authorize", this::authorize);
        server.createContext(
                "/logout",
                call ->
                        redirect(
                                call,
                                form(call.getRequestURI().getRawQuery())
                                        .get("post_logout_redirect_uri")));
        deviceResponse.put("verification_uri", url() + "/verify");
        server.createContext("/device", call -> respond(call, 200, deviceResponse));
        server.createContext(
                "/claims",
                call ->
                        respond(
                                call,
                                "Bearer sesame"
                                                .equals(
                                                        call.getRequestHeaders()
                                                                .getFirst("Authorization"))
                                        ? 200
                                        : 401,
                                idToken(Map.of("groups", List.of("far")))));
        // A browser opens connections that it does not use, and each blocks a thread.
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    /** Signs {@code ann} in at once. */
    private void authorize(HttpExchange call) throws IOException {
        authorizationRequest = form(call.getRequestURI().getRawQuery());
        issue(Map.of("nonce", authorizationRequest.getOrDefault("nonce", "")));
        redirect(
                call,
                authorizationRequest.get("redirect_uri")
                        + (forbiddenScopes.stream()
                                        .anyMatch(authorizationRequest.get("scope")::contains)
                                ? "?error=invalid_scope"
                                : "?code=c")
                        + "&state="
                        + URLEncoder.encode(authorizationRequest.get("state"), UTF_8));
    }

    private static void redirect(HttpExchange call, String location) throws IOException {
        call.getResponseHeaders().set("Location", location);
        call.sendResponseHeaders(302, -1);
        call.close();
    }

    /** Lets the token endpoint respond with an {@link #idToken}, and returns that. */
    public String issue(Map<String, ?> replaced) {
        var idToken = idToken(replaced);
        tokenResponse =
                Json.object()
                        .put("token_type", "Bearer")
                        .put("access_token", "unused")
                        .put("refresh_token", "refresh-me")
                        .put("id_token", idToken);
        return idToken;
    }

    public static Map<String, String> form(String encoded) {
        return Stream.of(encoded.split("&"))
                .map(each -> each.split("=", 2))
                .collect(
                        Collectors.toMap(
                                each -> each[0], each -> URLDecoder.decode(each[1], UTF_8)));
    }

    private static void respond(HttpExchange call, int status, Object json) throws IOException {
        byte[] body = json.toString().getBytes(UTF_8);
        call.getResponseHeaders().set("Content-Type", "application/json");
        call.sendResponseHeaders(status, body.length);
        call.getResponseBody().write(body);
        call.close();
    }

    public String url() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    public Path authorityFile() {
        return pki.authorityFile();
    }

    /** Returns the arguments of a gateway that trusts this provider, and further ones. */
    String[] gatewayProperties(String... more) {
        var trust =
                Stream.of(
                        "--kaptan.gateway.oidc.issuer-url=" + url(),
                        "--kaptan.gateway.oidc.client-id=kaptan",
                        "--kaptan.gateway.oidc.ca-file=" + authorityFile());
        return Stream.concat(trust, Stream.of(more)).toArray(String[]::new);
    }

    /** Returns a valid token of {@code ann}, with some claims replaced. */
    public String idToken(Map<String, ?> replaced) {
        var claims =
                new JWTClaimsSet.Builder()
                        .issuer(url())
                        .subject("ann")
                        .audience("kaptan")
                        .claim("groups", List.of("dev"))
                        .issueTime(new Date())
                        .expirationTime(Date.from(Instant.now().plusSeconds(3600)));
        replaced.forEach(claims::claim);
        var jwt =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                        claims.build());
        try {
            jwt.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return jwt.serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
