package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.FakeOidcProvider;
import dev.kaptan.service.Sha256;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs {@code kaptan login}, with curl as the browser. {@code ComposeKeycloakIT} has a real
 * provider.
 */
class LoginIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Map<String, Integer> EXPIRED = Map.of("iat", 1, "exp", 2);
    private static final String KAPTAN = LaunchedCluster.ROOT.resolve("kaptan").toString();

    @TempDir private Path home;
    private FakeOidcProvider provider;

    @BeforeEach
    void start() throws Exception {
        provider = new FakeOidcProvider(home);
        var browser =
                Files.writeString(
                        home.resolve("browser"),
                        "#!/bin/sh\nexec curl -skL --noproxy '*' \"$1\"\n");
        Files.setPosixFilePermissions(browser, PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void kubectlAndTheWebUiSignInToAStandaloneCluster() throws IOException {
        assumeThat(ExternalTools.kubectlInstalled()).as("kubectl is installed").isTrue();
        var trust =
                Map.of(
                        "KAPTAN_GATEWAY_OIDC_ISSUERURL", provider.url(),
                        "KAPTAN_GATEWAY_OIDC_CLIENTID", "kaptan",
                        "SSL_CERT_FILE", provider.authorityFile().toString());
        try (var cluster = LaunchedCluster.up(trust, 1, "--engine", "simulated")) {
            var credentials =
                    Stream.of(
                            "kubectl",
                            "config",
                            "set-credentials",
                            "ann",
                            "--exec-command=" + KAPTAN,
                            "--exec-api-version=client.authentication.k8s.io/v1",
                            "--exec-env=SSL_CERT_FILE=" + provider.authorityFile(),
                            "--exec-interactive-mode=Never");
            var withoutAuthority =
                    arguments()
                            .filter(each -> !each.startsWith("--certificate-authority"))
                            .map("--exec-arg="::concat);
            run(Stream.concat(credentials, withoutAuthority).toArray(String[]::new)).orThrow();

            assertThat(
                            run(
                                            "kubectl",
                                            "auth",
                                            "whoami",
                                            "--user=ann",
                                            "--server=" + cluster.server(),
                                            "--certificate-authority="
                                                    + cluster.dataDirectory().resolve("pki/ca.crt"))
                                    .orThrow())
                    .contains(provider.url() + "#ann");
            assertThat(provider.authorizationRequest)
                    .containsEntry(
                            "code_challenge",
                            Base64.getUrlEncoder()
                                    .withoutPadding()
                                    .encodeToString(
                                            Sha256.of(provider.tokenRequest.get("code_verifier"))));
            assertThat(
                            run(
                                            "curl",
                                            "-sk",
                                            "--noproxy",
                                            "*",
                                            "-XPOST",
                                            cluster.server() + "/ui/oauth2/authorization/oidc")
                                    .orThrow())
                    .contains(
                            Files.exists(LaunchedCluster.DIST.resolve("lib"))
                                    ? "code_challenge="
                                    : "The native executable has no single sign-on");
        }
    }

    @Test
    @Tag("nightly")
    void aTokenIsCachedPrivatelyRefreshedAndRevoked() throws IOException {
        provider.tokenResponse = Json.object().put("error", "authorization_pending");
        try (var device = login("--device").start()) {
            Polling.await("a poll", TIMEOUT)
                    .until(() -> provider.tokenRequest.containsKey("device_code"));
            device.awaitOutput("/verify and confirm the code ABCD", TIMEOUT);
            device.awaitOutput(provider.issue(EXPIRED), TIMEOUT);
        }
        var directory = home.resolve(".kube/cache/kaptan-login");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");

        var refreshed = provider.issue(Map.of());
        assertThat(login().run(TIMEOUT).orThrow()).contains(refreshed);
        assertThat(provider.tokenRequest).containsEntry("refresh_token", "refresh-me");
        provider.issue(Map.of("jti", "unused"));
        assertThat(login().run(TIMEOUT).orThrow()).contains(refreshed);

        login("--logout").run(TIMEOUT).orThrow();
        assertThat(provider.tokenRequest).containsEntry("token", "refresh-me");
        assertThat(directory).isDirectoryNotContaining("glob:**.json");
    }

    @Test
    @Tag("nightly")
    void anExpiredSessionStartsALoginThatIgnoresAForgedState() throws IOException {
        provider.issue(EXPIRED);
        login("--device").run(TIMEOUT).orThrow();
        provider.tokenResponse = Json.object().put("error", "invalid_request"); // as Dex 2.45 does
        var browser = Files.move(home.resolve("browser"), home.resolve("by-hand")).toString();

        try (var login = login().start()) {
            login.awaitOutput("use --device", TIMEOUT);
            assertThat(login.output()).contains("Your session has expired.");
            var url = login.output().replaceFirst("(?s).*open (\\S+).*", "$1");
            var callback = FakeOidcProvider.form(URI.create(url).getRawQuery()).get("redirect_uri");

            assertThat(run(browser, callback + "?code=stolen&state=forged").orThrow())
                    .contains("was not started by");
            run(browser, url).orThrow();
            login.awaitOutput("ExecCredential", TIMEOUT);
            assertThat(provider.tokenRequest).containsEntry("code", "c");
        }
    }

    @Test
    @Tag("nightly")
    void theOptionalScopesAreRequestedWhereTheProviderOffersAndAllowsThem() {
        provider.metadata
                .putArray("scopes_supported")
                .add("openid")
                .add("groups")
                .add("offline_access");
        login("--redirect-localhost").run(TIMEOUT).orThrow();
        assertThat(provider.authorizationRequest)
                .containsEntry("scope", "openid profile email groups offline_access")
                .containsEntry("access_type", "offline");
        assertThat(provider.authorizationRequest.get("redirect_uri"))
                .matches("http://localhost:\\d+/callback");

        login("--logout").run(TIMEOUT).orThrow();
        provider.forbiddenScopes = List.of("groups");
        assertThat(login().run(TIMEOUT).all())
                .contains("Trying without groups and offline_access.", "ExecCredential");
        assertThat(provider.authorizationRequest).containsEntry("scope", "openid profile email");
    }

    @Test
    @Tag("nightly")
    void googlesDeviceFlowShowsItsAddressAndAnOutageKeepsTheSession() {
        provider.deviceResponse.set(
                "verification_url", provider.deviceResponse.remove("verification_uri"));
        provider.issue(EXPIRED);
        assertThat(login("--device").run(TIMEOUT).errors()).contains(provider.url() + "/verify");

        provider.tokenResponse = Json.object().put("error", "temporarily_unavailable");
        assertFails(provider.url() + " refused: temporarily_unavailable", login());
    }

    @Test
    void aWrongIssuerAndAnUnreachableProviderGiveOneLine() {
        provider.metadata.put("issuer", "https://other.example.com");
        assertFails(
                "the provider's issuer is https://other.example.com, not "
                        + provider.url()
                        + ": correct --issuer-url",
                login());
        assertFails(
                "cannot call https://127.0.0.1:1/.well-known/openid-configuration: the server is"
                        + " unreachable",
                login("--issuer-url=https://127.0.0.1:1"));
        assertFails(
                "--issuer-url must be an https URL, not http://localhost",
                login("--issuer-url=http://localhost"));
    }

    private static void assertFails(String message, ExternalCommand command) {
        var result = command.run(TIMEOUT);
        assertThat(result.errors().lines()).containsExactly("kaptan: " + message);
        assertThat(result.output()).isEmpty();
        assertThat(result.exitCode()).isOne();
    }

    private Stream<String> arguments() {
        return Stream.of(
                "login",
                "--issuer-url=" + provider.url(),
                "--client-id=kaptan",
                "--certificate-authority=" + provider.authorityFile());
    }

    private ExternalCommand login(String... more) {
        return command(
                Stream.of(Stream.of(KAPTAN), arguments(), Stream.of(more))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private ExternalCommand.Result run(String... args) {
        return command(args).run(TIMEOUT);
    }

    private ExternalCommand command(String... args) {
        return ExternalCommand.of(args)
                .with(
                        Map.of(
                                "HOME", home.toString(),
                                "KUBECONFIG", home.resolve("kubeconfig").toString(),
                                "BROWSER", home.resolve("browser").toString(),
                                "KAPTAN_DIST", LaunchedCluster.DIST.toString(),
                                "KAPTAN_NO_AOT", "yes"));
    }
}
