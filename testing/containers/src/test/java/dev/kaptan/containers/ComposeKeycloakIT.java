package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.HeadlessBrowser;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Signs in through the real Keycloak of the Compose profile, in Chromium. */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
class ComposeKeycloakIT {

    private static final Duration LONG = Duration.ofMinutes(4);
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final int PORT = FreePort.any();
    private static final String KEYCLOAK = "https://127.0.0.1:" + PORT;
    private static final String TOKEN = "sessionStorage['kaptan.token']";
    private static final String CREATE_DEPLOYMENT =
            "/swagger-ui/#/Deployment/createAppsV1NamespacedDeployment";

    @TempDir static Path directory;

    private static ComposeCluster cluster;
    private static String server;
    private static String users;

    @BeforeAll
    static void start(SimulatedDesktop desktop) throws IOException {
        desktop.provide(
                "keycloak",
                find(
                        "image: (keycloak/\\S+)",
                        Files.readString(ROOT.resolve("docker-compose.yml"))));
        var variables = new HashMap<>(ComposeCluster.SHORT_BUILD);
        variables.put("COMPOSE_PROFILES", "keycloak");
        variables.put("KAPTAN_KEYCLOAK_PORT", String.valueOf(PORT));
        cluster = new ComposeCluster(desktop, variables);
        cluster.up();
        server = cluster.server();
        users = cluster.compose("logs", "keycloak-setup");
        Files.writeString(
                directory.resolve("keycloak.crt"),
                cluster.compose("exec", "-T", "gateway", "cat", "/single-sign-on/keycloak.crt"));
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void onlyADeveloperCreatesARunningDeploymentFromTheExample() throws Exception {
        inBrowser(browser -> {
            browser.open(URI.create(server + CREATE_DEPLOYMENT));
            signIn(browser, "bob");
            browser.click(".opblock.is-open .execute");
            browser.awaitText(".live-responses-table", "cannot create resource");
            browser.click("#sign-out");
            browser.awaitText(".sign-in", "Sign in with");

            // Keycloak asks for a password again only if its own session has ended.
            browser.open(URI.create(server + CREATE_DEPLOYMENT));
            signIn(browser, "alice");
            browser.click(".opblock.is-open .execute");
            browser.awaitText(".live-responses-table tbody .response-col_status", "201");
            assertThat(api(browser.evaluate(TOKEN), "/api/v1/namespaces/kube-system/secrets"))
                    .contains("keycloak:alice", "forbidden");
            var mountsKeys =
                    """
                    {"metadata": {"name": "keys"}, "spec": {"containers": [{"name": "a", "image": "a"}],
                     "volumes": [{"name": "admin", "hostPath": {"path": "/admin"}}]}}\
                    """;
            assertThat(
                            curl(
                                    server + "/api/v1/namespaces/default/pods",
                                    "--oauth2-bearer",
                                    browser.evaluate(TOKEN),
                                    "--json",
                                    mountsKeys))
                    .contains("violates PodSecurity");
        });
        cluster.kubectl("rollout", "status", "deployment/example", "--timeout=200s").orThrow();
    }

    @Test
    void aSessionSurvivesAKeyRotationAndEndsWithKeycloaks() throws Exception {
        inBrowser(browser -> {
            browser.open(URI.create(server + "/ui/"));
            signIn(browser, "alice");
            browser.awaitText(".top", "keycloak:alice");
            var before = browser.evaluate(TOKEN);

            admin(
                    "POST",
                    "components",
                    """
                    {"name": "rotated", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider",
                     "config": {"priority": ["200"]}}\
                    """);
            renewNow(browser);
            browser.awaitText(".top", "keycloak:alice");
            var after = browser.evaluate(TOKEN);
            assertThat(keyId(after)).isNotEqualTo(keyId(before));
            assertThat(api(before, "/api/v1/namespaces"))
                    .as("a token of the key that is now passive")
                    .contains("NamespaceList");

            admin("POST", "logout-all", "");
            browser.evaluate(TOKEN + " = 'expired'");
            renewNow(browser);
            browser.awaitText(".sign-in [role=alert]", "Your session has expired. Sign in again.");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void kaptanLoginGetsAndRefreshesAToken(boolean device, @TempDir Path home) throws Exception {
        var login =
                ExternalCommand.of(
                                "sh",
                                ROOT.resolve("cli/target/kaptan/bin/kaptan").toString(),
                                "login",
                                "--issuer-url=" + KEYCLOAK + "/realms/kaptan",
                                "--client-id=kaptan",
                                "--certificate-authority=" + directory.resolve("keycloak.crt"),
                                "--device=" + device)
                        .with(
                                Map.of(
                                        "HOME",
                                        home.toString(),
                                        "BROWSER",
                                        "true",
                                        "KAPTAN_NO_AOT",
                                        "yes"));
        inBrowser(browser -> {
            try (var waiting = login.start()) {
                waiting.awaitOutput("\n", LONG);
                browser.open(URI.create(find("open (\\S+)", waiting.output())));
                enterPassword(browser, "bob");
                if (device) {
                    browser.click("[name=accept]");
                }
                waiting.awaitOutput("ExecCredential", LONG);
            }
        });
        try (var files =
                Files.newDirectoryStream(home.resolve(".kube/cache/kaptan-login"), "*.json")) {
            var cache = files.iterator().next();
            var cached = json(Files.readString(cache)).path("id_token").asString();
            // The claims of a token that has expired: {"exp":1}.
            Files.writeString(cache, Files.readString(cache).replace(cached, "x.eyJleHAiOjF9.x"));
        }

        var token = json(login.run(LONG).orThrow()).at("/status/token").asString();
        assertThat(api(token, "/api/v1/namespaces")).contains("NamespaceList");
    }

    private interface Steps {
        void run(HeadlessBrowser browser) throws Exception;
    }

    private static void inBrowser(Steps steps) throws Exception {
        HeadlessBrowser.uninterrupted(() -> {
            try (var browser = new HeadlessBrowser(directory)) {
                steps.run(browser);
            }
        });
    }

    private static void signIn(HeadlessBrowser browser, String user) throws Exception {
        browser.awaitText("#single-sign-on", "Sign in with Keycloak");
        browser.click("#single-sign-on");
        enterPassword(browser, user);
    }

    private static void enterPassword(HeadlessBrowser browser, String user) throws Exception {
        browser.type("#username", user);
        browser.type("#password", find("Their password: (\\w+)", users));
        browser.click("[name=login]");
    }

    private static void renewNow(HeadlessBrowser browser) throws Exception {
        browser.open(URI.create(server + "/ui/style.css"));
        browser.evaluate(
                "sessionStorage['kaptan.session'] ="
                    + " JSON.stringify({...JSON.parse(sessionStorage['kaptan.session']), renewAt:"
                    + " 0})");
        browser.open(URI.create(server + "/ui/"));
    }

    private static void admin(String method, String path, String body) {
        var token =
                json(curl(
                                KEYCLOAK + "/realms/master/protocol/openid-connect/token",
                                "--fail-with-body",
                                "-d",
                                "grant_type=password&client_id=admin-cli&username=admin&password="
                                        + find("with the password (\\w+)", users)))
                        .path("access_token")
                        .asString();
        curl(
                KEYCLOAK + "/admin/realms/kaptan/" + path,
                "--fail-with-body",
                "-X" + method,
                "--oauth2-bearer",
                token,
                "--json",
                body);
    }

    private static String api(String token, String path) {
        return curl(server + path, "--oauth2-bearer", token);
    }

    private static String curl(String... args) {
        var all = Stream.concat(Stream.of("curl", "-sSk", "--noproxy", "*"), Stream.of(args));
        return ExternalCommand.of(all.toArray(String[]::new)).run(LONG).orThrow();
    }

    private static String keyId(String token) {
        return JsonMapper.shared()
                .readTree(Base64.getUrlDecoder().decode(token.split("\\.")[0]))
                .path("kid")
                .asString();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static String find(String pattern, String text) {
        var found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
