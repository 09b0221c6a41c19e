package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

/** Tests a gateway to which an application has added a Spring Security provider. */
class AuthenticationProviderBeanTest {

    private static final String WHO_AM_I = "/apis/authentication.k8s.io/v1/selfsubjectreviews";

    /** Accepts the tokens that it has not been told to treat otherwise. */
    private static final class ApplicationProvider implements AuthenticationProvider {

        @Override
        public boolean supports(Class<?> credentials) {
            return credentials == BearerTokenAuthenticationToken.class;
        }

        @Override
        public Authentication authenticate(Authentication credentials) {
            return switch ((String) credentials.getCredentials()) {
                case "unknown" -> null;
                case "revoked" -> throw new BadCredentialsException("revoked");
                case "unverified" -> UsernamePasswordAuthenticationToken.unauthenticated("ann", "");
                default ->
                        UsernamePasswordAuthenticationToken.authenticated(
                                "ann", "", AuthorityUtils.createAuthorityList("dev"));
            };
        }
    }

    private static HttpResponse<String> post(
            TestGateway gateway, String path, String token, String body) throws Exception {
        var request =
                gateway.request(path)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        try (var client = gateway.withoutCertificate()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void itAuthenticatesOnlyTheTokensThatNoEarlierProviderKnows(@TempDir Path folder)
            throws Exception {
        try (var gateway =
                TestGateway.withBean(
                        folder, AuthenticationProvider.class, new ApplicationProvider())) {
            assertThat(post(gateway, WHO_AM_I, "hers", "{}").body())
                    .contains("\"username\":\"ann\"", "[\"dev\",\"system:authenticated\"]");
            assertThat(
                            post(
                                            gateway,
                                            "/apis/authentication.k8s.io/v1/tokenreviews",
                                            "root-token",
                                            "{\"spec\":{\"token\":\"hers\"}}")
                                    .body())
                    .contains("\"username\":\"ann\"");
            assertThat(post(gateway, WHO_AM_I, "secret-1", "{}").body())
                    .contains("\"username\":\"bob\"");

            var issued =
                    post(
                            gateway,
                            "/api/v1/namespaces/default/serviceaccounts",
                            "root-token",
                            "{\"metadata\":{\"name\":\"robot\"}}");
            assertThat(issued.statusCode()).isEqualTo(201);
            var token =
                    Json.text(
                            Json.parse(
                                    post(
                                                    gateway,
                                                    "/api/v1/namespaces/default/serviceaccounts/robot/token",
                                                    "root-token",
                                                    "{\"spec\":{\"audiences\":[\"other\"]}}")
                                            .body()),
                            "status",
                            "token");
            assertThat(token).isNotEmpty();
            for (var rejected : List.of("unknown", "revoked", "unverified", token)) {
                assertThat(post(gateway, WHO_AM_I, rejected, "{}").statusCode())
                        .as(rejected)
                        .isEqualTo(401);
            }
        }
    }
}
