package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** Tests authentication with an OIDC provider that runs next to the gateway over TLS. */
class OidcAuthenticationTest {

    @TempDir Path folder;

    @Test
    void theProvidersTokenGrantsApiAccess() throws Exception {
        RSAKey key = new RSAKeyGenerator(2048).keyID("k").generate();
        var pki = TestPki.in(Files.createDirectory(folder.resolve("provider")), "provider-ca");
        var provider = pki.httpsServer("provider", "localhost");
        String url = "https://localhost:" + provider.getAddress().getPort();
        respond(
                provider,
                "/.well-known/openid-configuration",
                "{\"issuer\":\"%s\",\"jwks_uri\":\"%s/keys\"}".formatted(url, url));
        respond(provider, "/keys", new JWKSet(key).toString());
        provider.start();
        var file = folder.resolve("authentication.yaml");
        Files.writeString(
                file,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true, conditions: [{path: /livez}]}
                jwt:
                - issuer:
                    url: %s
                    audiences: [kaptan]
                    certificateAuthority: |
                %s
                  claimMappings:
                    username: {claim: sub, prefix: "corp:"}
                    groups: {claim: groups, prefix: "corp:"}
                """
                        .formatted(url, Files.readString(pki.authorityFile()).indent(6)));
        try (var gateway =
                TestGateway.start(
                        Files.createDirectory(folder.resolve("gateway")),
                        ApiServer::start,
                        "--kaptan.gateway.authentication-config=" + file)) {
            var signedIn = whoAmI(gateway, token(key, url, 60));
            assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(201);
            var user = Json.at(Json.parse(signedIn.body()), "status", "userInfo");
            assertThat(Json.text(user, "username")).isEqualTo("corp:ann");
            assertThat(user.path("groups").toString())
                    .isEqualTo("[\"corp:dev\",\"system:authenticated\"]");
            assertThat(whoAmI(gateway, token(key, url, -1)).statusCode()).isEqualTo(401);
            var nobody = gateway.withoutCertificate();
            assertThat(gateway.get(nobody, "/livez").statusCode()).isEqualTo(200);
            assertThat(gateway.get(nobody, "/version").statusCode()).isEqualTo(401);
        } finally {
            provider.stop(0);
        }
    }

    private static void respond(HttpsServer provider, String path, String json) {
        provider.createContext(
                path,
                exchange -> {
                    byte[] body = json.getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
    }

    private static String token(RSAKey key, String issuer, int seconds) throws Exception {
        var claims =
                new JWTClaimsSet.Builder()
                        .issuer(issuer)
                        .subject("ann")
                        .audience("kaptan")
                        .claim("groups", List.of("dev"))
                        .expirationTime(Date.from(Instant.now().plusSeconds(seconds)))
                        .build();
        var jwt =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                        claims);
        jwt.sign(new RSASSASigner(key));
        return jwt.serialize();
    }

    private static HttpResponse<String> whoAmI(TestGateway gateway, String token)
            throws IOException, InterruptedException {
        var request =
                gateway.request("/apis/authentication.k8s.io/v1/selfsubjectreviews")
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{}"))
                        .build();
        return gateway.withoutCertificate().send(request, HttpResponse.BodyHandlers.ofString());
    }
}
