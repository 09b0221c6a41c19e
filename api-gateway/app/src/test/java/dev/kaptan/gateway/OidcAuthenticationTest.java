package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Tests authentication with an OIDC provider that runs next to the gateway over TLS. */
class OidcAuthenticationTest {

    @TempDir Path folder;

    @Test
    void theProvidersTokenGrantsApiAccess() throws Exception {
        var provider = new FakeOidcProvider(Files.createDirectory(folder.resolve("provider")));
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
                    egressSelectorType: controlplane
                    certificateAuthority: |
                %s
                  claimMappings:
                    username: {claim: sub, prefix: "corp:"}
                    groups: {claim: groups, prefix: "corp:"}
                """
                        .formatted(
                                provider.url(),
                                Files.readString(provider.authorityFile()).indent(6)));
        try (var gateway =
                TestGateway.start(
                        Files.createDirectory(folder.resolve("gateway")),
                        ApiServer::start,
                        "--kaptan.gateway.authentication-config=" + file)) {
            var signedIn = whoAmI(gateway, provider.idToken(Map.of()));
            assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(201);
            var user = Json.at(Json.parse(signedIn.body()), "status", "userInfo");
            assertThat(Json.text(user, "username")).isEqualTo("corp:ann");
            assertThat(user.path("groups").toString())
                    .isEqualTo("[\"corp:dev\",\"system:authenticated\"]");
            assertThat(whoAmI(gateway, provider.idToken(Map.of("iat", 1, "exp", 2))).statusCode())
                    .isEqualTo(401);
            var nobody = gateway.withoutCertificate();
            assertThat(gateway.get(nobody, "/livez").statusCode()).isEqualTo(200);
            assertThat(gateway.get(nobody, "/version").statusCode()).isEqualTo(401);
        } finally {
            provider.close();
        }
    }

    private static String tokenWithGroupsAt(FakeOidcProvider provider, Map<String, String> source) {
        var claims =
                new HashMap<String, Object>(
                        Map.of(
                                "_claim_names",
                                Map.of("groups", "src1"),
                                "_claim_sources",
                                Map.of("src1", source)));
        claims.put("groups", null);
        return provider.idToken(claims);
    }

    @Test
    void distributedGroupsAreResolvedOrTheTokenIsRejectedAndOnlyAllowedSystemNamesPass()
            throws Exception {
        try (var provider =
                        new FakeOidcProvider(Files.createDirectory(folder.resolve("provider")));
                var gateway =
                        TestGateway.start(
                                Files.createDirectory(folder.resolve("gateway")),
                                ApiServer::start,
                                provider.gatewayProperties(
                                        "--kaptan.gateway.oidc.groups-claim=groups",
                                        "--kaptan.gateway.allowed-system-names="
                                                + provider.url()
                                                + "=system:boot*,token-webhook=system:masters"))) {
            var endpoint = provider.url() + "/claims";
            assertThat(
                            whoAmI(
                                            gateway,
                                            tokenWithGroupsAt(
                                                    provider,
                                                    Map.of(
                                                            "endpoint",
                                                            endpoint,
                                                            "access_token",
                                                            "sesame")))
                                    .body())
                    .contains("\"far\"");
            assertThat(
                            whoAmI(
                                            gateway,
                                            tokenWithGroupsAt(
                                                    provider,
                                                    Map.of("JWT", provider.idToken(Map.of()))))
                                    .body())
                    .contains("\"dev\"");
            // The first is Entra ID's form, whose endpoint needs another token.
            for (var source :
                    List.of(
                            Map.of("endpoint", endpoint),
                            Map.of("JWT", provider.idToken(Map.of("aud", "other"))),
                            Map.<String, String>of())) {
                assertThat(whoAmI(gateway, tokenWithGroupsAt(provider, source)).statusCode())
                        .as("%s", source)
                        .isEqualTo(401);
            }

            assertThat(
                            whoAmI(
                                            gateway,
                                            provider.idToken(
                                                    Map.of("groups", "system:bootstrappers")))
                                    .body())
                    .contains("system:bootstrappers");
            assertThat(
                            whoAmI(gateway, provider.idToken(Map.of("groups", "system:masters")))
                                    .statusCode())
                    .isEqualTo(401);
        }
    }

    /** Both the request that fetches the keys and one that waits for it must succeed. */
    @Test
    @Tag("integration")
    void aSlowFirstKeyFetchRejectsNoValidToken() throws Exception {
        try (var provider =
                        new FakeOidcProvider(Files.createDirectory(folder.resolve("provider")));
                var gateway =
                        TestGateway.start(
                                Files.createDirectory(folder.resolve("gateway")),
                                ApiServer::start,
                                provider.gatewayProperties());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            provider.keysDelay = Duration.ofSeconds(11);
            Callable<Integer> request =
                    () -> whoAmI(gateway, provider.idToken(Map.of())).statusCode();

            assertThat(threads.invokeAll(List.of(request, request)))
                    .extracting(Future::resultNow)
                    .containsExactly(201, 201);
        }
    }

    static HttpResponse<String> whoAmI(TestGateway gateway, String token)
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
