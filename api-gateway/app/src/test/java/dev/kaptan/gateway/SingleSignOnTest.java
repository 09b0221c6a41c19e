package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.service.Sha256;
import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Calls the endpoints of single sign-on as the UIs do, on two replicas of the gateway. */
class SingleSignOnTest {

    private static final String NOT_STARTED =
            "This sign-in was not started in this tab, or has expired. Sign in again.";
    private static final String EXPIRED = "Your session has expired. Sign in again.";

    @TempDir static Path folder;
    private static FakeOidcProvider provider;
    private static TestGateway first;
    private static TestGateway second;

    @BeforeAll
    static void start() throws Exception {
        provider = newProvider();
        var key = TestPki.in(Files.createTempDirectory(folder, "key"), "unused").signingKey();
        var properties =
                provider.gatewayProperties(
                        "--kaptan.gateway.login.client-secret=secret",
                        "--kaptan.gateway.service-account.signing-key=" + key);
        first = gateway(properties);
        second = gateway(properties);
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
        provider.close();
    }

    @Test
    void oneReplicaContinuesTheLoginOfAnother() throws Exception {
        assertThat(first.get(first.withoutCertificate(), "/ui/oauth2/provider").body())
                .contains(provider.url());
        var login = Login.begin(first);
        assertThat(login.query)
                .containsEntry("redirect_uri", first.uri("/ui/").toString())
                .containsEntry("scope", "openid profile email")
                .containsEntry("code_challenge_method", "S256");

        var signedIn = login.complete(second, provider, Map.of());
        assertThat(
                        Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(
                                        Sha256.of(provider.tokenRequest.get("code_verifier"))))
                .isEqualTo(login.query.get("code_challenge"));
        assertThat(provider.tokenRequest)
                .containsEntry(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString("kaptan:secret".getBytes(UTF_8)));
        assertThat(OidcAuthenticationTest.whoAmI(first, Json.text(signedIn, "token")).body())
                .contains("#ann");

        var renewedToken = provider.issue(Map.of("jti", "renewed"));
        var renewed = post(first, "refresh", session(signedIn));
        assertThat(provider.tokenRequest).containsEntry("refresh_token", "refresh-me");
        assertThat(Json.text(renewed, "token")).isEqualTo(renewedToken);
        assertThat(renewed.path("expiresIn").asInt()).isBetween(3000, 3600);

        assertThat(Json.text(post(second, "logout", session(renewed)), "location"))
                .isEqualTo(
                        provider.url()
                                + "/logout?id_token_hint="
                                + renewedToken
                                + "&post_logout_redirect_uri="
                                + second.uri("/ui/"));
    }

    @ParameterizedTest
    @CsvSource({"unknown, 404", "refresh, 401"})
    void aLateRequestBodyDoesNotLoseTheResponse(String endpoint, int code) throws Exception {
        var late = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
        var content = BodyPublishers.ofByteArray(new byte[500_000]);
        var body =
                BodyPublishers.fromPublisher(
                        subscriber -> late.execute(() -> content.subscribe(subscriber)), 500_000);
        var request =
                first.request("/ui/oauth2/" + endpoint)
                        .version(HttpClient.Version.HTTP_1_1)
                        .POST(body);

        var response = first.withoutCertificate().send(request.build(), BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(code);
        assertThat(response.headers().allValues("Connection")).isEmpty();
    }

    @Test
    void aForgedStateNeverReachesTheProvider() throws Exception {
        var login = Login.begin(first);
        var state = login.query.get("state");
        provider.tokenRequest = Map.of();

        assertRejected(
                post(first, "code", "code=c&state=forged&request=" + login.request),
                401,
                NOT_STARTED);
        assertRejected(post(first, "code", "code=c&state=" + state), 401, NOT_STARTED);
        assertRejected(
                post(
                        first,
                        "code",
                        "code=c&state=" + state + "&request=" + Login.begin(first).request),
                401,
                NOT_STARTED);
        assertThat(provider.tokenRequest).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "iss, https://other.example.com, the token's issuer is https://other.example.com",
        "aud, other, expected one of the audiences [kaptan]",
        "azp, other, contains invalid claims",
        "nonce, replayed, was not started in this tab"
    })
    void anIdTokenWithAWrongClaimIsRejected(String claim, String value, String message)
            throws Exception {
        assertRejected(
                Login.begin(first).complete(first, provider, Map.of(claim, value)), 401, message);
    }

    @Test
    void theProvidersRefusalIsShown() throws Exception {
        var login = Login.begin(first);

        assertRejected(
                post(
                        first,
                        "code",
                        "error=access_denied&state="
                                + login.query.get("state")
                                + "&request="
                                + login.request),
                401,
                "The sign-in failed: access_denied");
    }

    @Test
    void aSessionEndsWithTheProvidersAndKeepsItsUser() throws Exception {
        var login = Login.begin(first);
        var session = session(login.complete(first, provider, Map.of()));

        assertRejected(post(first, "refresh", "session=" + login.request), 401, EXPIRED);
        provider.issue(Map.of("sub", "eve"));
        assertRejected(post(first, "refresh", session), 401, EXPIRED);
        provider.tokenResponse = Json.object().put("error", "invalid_grant");
        assertRejected(post(first, "refresh", session), 401, EXPIRED);
    }

    @Test
    void servesNothingElse() throws Exception {
        assertThat(
                        first.get(first.withoutCertificate(), "/ui/oauth2/code?code=c&state=s")
                                .statusCode())
                .isEqualTo(405);
        assertRejected(post(first, "other", ""), 404, "could not find");
        assertRejected(post(first, "authorization/other", ""), 400, "other");
    }

    @Test
    @Tag("integration")
    void aProviderThatStopsIsReported() throws Exception {
        var stopping = newProvider();
        try (var gateway = gateway(stopping.gatewayProperties())) {
            var session = session(Login.begin(gateway).complete(gateway, stopping, Map.of()));
            assertThat(stopping.tokenRequest)
                    .as("a public client")
                    .containsEntry("client_id", "kaptan")
                    .containsEntry("Authorization", null);
            var login = Login.begin(gateway);
            stopping.close();

            var message = "Cannot use the identity provider: " + stopping.url();
            assertRejected(login.complete(gateway, stopping, Map.of()), 503, message);
            assertRejected(post(gateway, "refresh", session), 503, message);
        }
    }

    @ParameterizedTest
    @Tag("integration")
    @CsvSource({
        "issuer, https://other.example.com, 'names a different issuer, https://other.example.com'",
        "jwks_uri, https://127.0.0.1:1/keys, the server is unreachable",
        "token_endpoint, http://localhost/token, its token_endpoint is not an https URL"
    })
    void noLoginBeginsWithAnUnusableProvider(String field, String value, String message)
            throws Exception {
        try (var wrong = newProvider();
                var gateway = gateway(wrong.gatewayProperties())) {
            wrong.metadata.put(field, value);

            assertRejected(post(gateway, "authorization/oidc", ""), 503, message);
        }
    }

    @ParameterizedTest
    @Tag("integration")
    @CsvSource({
        "enabled=false, 501, not configured",
        "issuer-url=https://other.example.com, 503, not among the trusted issuers"
    })
    void noLoginBeginsWithoutATrustedProvider(String property, int code, String message)
            throws Exception {
        try (var gateway =
                gateway(provider.gatewayProperties("--kaptan.gateway.login." + property))) {
            assertRejected(post(gateway, "authorization/oidc", ""), code, message);
        }
    }

    @Test
    @Tag("nightly")
    void aBrowserSignsInRenewsItsTokenAndSignsOut() throws Exception {
        assumeTrue(HeadlessBrowser.isInstalled(), "chromedriver is not installed");
        HeadlessBrowser.uninterrupted(() -> {
            try (var browser = new HeadlessBrowser(folder)) {
                var page = first.uri("/swagger-ui/?api=apis/policy/v1#/PodDisruptionBudget");
                browser.open(first.uri("/ui/?code=c&state=forged"));
                browser.awaitText(".sign-in [role=alert]", NOT_STARTED);
                browser.open(page);
                browser.click("#single-sign-on");
                browser.awaitText("#user", "#ann");
                assertThat(browser.evaluate("location.href")).isEqualTo(page.toString());

                var renewed = provider.issue(Map.of("jti", "renewed"));
                openWithADueRenewal(browser, "unusable");
                browser.awaitText(".top", "#ann");
                assertThat(browser.evaluate("sessionStorage.getItem('kaptan.token')"))
                        .isEqualTo(renewed);

                provider.tokenResponse = Json.object().put("error", "invalid_grant");
                openWithADueRenewal(browser, provider.idToken(Map.of("iat", 1, "exp", 2)));
                browser.awaitText(".sign-in [role=alert]", EXPIRED);

                browser.click("#single-sign-on");
                browser.awaitText(".top", "#ann");
                browser.evaluate("window.beforeTheProvider = true");
                browser.click(".top button:last-of-type");
                browser.awaitValue("window.beforeTheProvider", "undefined");
                browser.awaitText(".sign-in", "Sign in with localhost");
                assertThat(browser.evaluate("sessionStorage.length + document.cookie"))
                        .isEqualTo("0");
            }
        });
    }

    private static void openWithADueRenewal(HeadlessBrowser browser, String token)
            throws Exception {
        browser.open(first.uri("/ui/style.css"));
        browser.evaluate("sessionStorage['kaptan.token'] = '" + token + "'");
        browser.evaluate(
                "sessionStorage['kaptan.session'] ="
                    + " JSON.stringify({...JSON.parse(sessionStorage['kaptan.session']), renewAt:"
                    + " 0})");
        browser.open(first.uri("/ui/"));
    }

    private record Login(String request, Map<String, String> query) {

        static Login begin(TestGateway gateway) throws Exception {
            var response = post(gateway, "authorization/oidc", "");
            assertThat(response.has("location")).as(response.toString()).isTrue();
            return new Login(
                    Json.text(response, "request"),
                    FakeOidcProvider.form(
                            URI.create(Json.text(response, "location")).getRawQuery()));
        }

        JsonNode complete(TestGateway gateway, FakeOidcProvider at, Map<String, String> claims)
                throws Exception {
            var all = new HashMap<>(claims);
            all.putIfAbsent("nonce", query.get("nonce"));
            at.issue(all);
            return post(
                    gateway,
                    "code",
                    "code=c&state="
                            + URLEncoder.encode(query.get("state"), UTF_8)
                            + "&request="
                            + request);
        }
    }

    private static String session(JsonNode response) {
        assertThat(response.has("session")).as(response.toString()).isTrue();
        return "session=" + Json.text(response, "session");
    }

    private static JsonNode post(TestGateway gateway, String endpoint, String form)
            throws Exception {
        var request =
                gateway.request("/ui/oauth2/" + endpoint)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form));
        var response = gateway.withoutCertificate().send(request.build(), BodyHandlers.ofString());
        var body = Json.parse(response.body());
        assertThat(response.headers().allValues("Set-Cookie")).isEmpty();
        assertThat(response.statusCode()).isEqualTo(body.path("code").asInt(200));
        return body;
    }

    private static void assertRejected(JsonNode response, int code, String message) {
        assertThat(Json.text(response, "message")).as(response.toString()).contains(message);
        assertThat(response.path("code").asInt()).isEqualTo(code);
    }

    private static FakeOidcProvider newProvider() throws Exception {
        return new FakeOidcProvider(Files.createTempDirectory(folder, "provider"));
    }

    private static TestGateway gateway(String... properties) throws Exception {
        return TestGateway.start(
                Files.createTempDirectory(folder, "gateway"), ApiServer::start, properties);
    }
}
