package dev.kaptan.cli.login;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Prints an <a href="https://kubernetes.io/docs/reference/config-api/client-authentication.v1/">
 * ExecCredential</a>. Messages for the user go to standard error.
 */
@Command(
        name = "login",
        description = {
            "Get an ID token from an OpenID Connect provider, as a credential plugin of kubectl.",
            "Tokens are cached in ~/.kube/cache/kaptan-login, and refreshed when they expire."
        },
        footer =
                "  kaptan login --issuer-url https://login.example.com/realms/shop --client-id"
                        + " kaptan")
public final class LoginCommand implements Callable<Integer> {

    /** A token must still be valid when kubectl's request arrives. */
    private static final Duration MIN_VALIDITY = Duration.ofSeconds(10);

    private static final List<String> BASIC_SCOPES = List.of("openid", "profile", "email");

    @Option(
            names = "--issuer-url",
            required = true,
            paramLabel = "URL",
            description = "The provider's https URL")
    String issuer = "";

    @Option(
            names = "--client-id",
            required = true,
            paramLabel = "ID",
            description = "The OAuth 2.0 client")
    String clientId = "";

    @Option(
            names = "--client-secret",
            paramLabel = "SECRET",
            description = "Its secret, if it is not a public client")
    @Nullable String clientSecret;

    @Option(
            names = "--certificate-authority",
            paramLabel = "FILE",
            description = "The provider's CA, if the system does not trust it")
    @Nullable Path authority;

    @Option(
            names = "--scopes",
            split = ",",
            paramLabel = "SCOPE",
            description =
                    "The scopes to request (default: openid,profile,email, and groups and"
                            + " offline_access if the provider offers them)")
    @Nullable List<String> scopes;

    @Option(names = "--device", description = "Sign in with a code, in a browser on any device")
    boolean device;

    @Option(
            names = "--listen-port",
            paramLabel = "PORT",
            description =
                    "The port of the redirect URI http://127.0.0.1:PORT/callback (default: a free"
                            + " one)")
    int port;

    @Option(
            names = "--redirect-localhost",
            description =
                    "Use http://localhost:PORT/callback instead, as Entra ID's portal requires")
    boolean localhost;

    @Option(
            names = "--logout",
            description = "Delete the cached tokens, and revoke the refresh token")
    boolean logout;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var client = new OidcClient(issuer, clientId, clientSecret, authority);
        var directory = UserDirectories.home().resolve(".kube/cache/kaptan-login");
        try (var cache =
                TokenCache.lock(
                        directory,
                        issuer
                                + " "
                                + clientId
                                + " "
                                + Objects.requireNonNullElse(scopes, BASIC_SCOPES))) {
            var tokens = cache.read();
            if (logout) {
                cache.delete();
                if (tokens != null) {
                    client.revoke(tokens);
                }
                return 0;
            }
            if (tokens == null || tokens.expiry().isBefore(Instant.now().plus(MIN_VALIDITY))) {
                tokens = renew(client, tokens);
                cache.write(tokens);
            }
            print(tokens);
        }
        return 0;
    }

    private Tokens renew(OidcClient client, @Nullable Tokens expired)
            throws IOException, InterruptedException {
        if (expired != null) {
            var refreshed = client.refresh(expired);
            if (refreshed != null) {
                return refreshed;
            }
            System.err.println("Your session has expired.");
        }
        if (scopes != null) {
            return signIn(client, scopes);
        }
        var optional = client.offeredOptionalScopes();
        try {
            return signIn(client, Stream.concat(BASIC_SCOPES.stream(), optional.stream()).toList());
        } catch (OidcClient.RefusedException e) {
            if (optional.isEmpty() || !e.concernsScopes()) {
                throw e;
            }
            System.err.printf(
                    "%s. Trying without %s.%n", e.getMessage(), String.join(" and ", optional));
            return signIn(client, BASIC_SCOPES);
        }
    }

    private Tokens signIn(OidcClient client, List<String> requested)
            throws IOException, InterruptedException {
        return device
                ? DeviceFlow.run(client, requested)
                : BrowserFlow.run(
                        client, requested, localhost ? "localhost" : BrowserFlow.HOST, port);
    }

    /** Responds in the API version that kubectl asks for. */
    private static void print(Tokens tokens) {
        var request = System.getenv().getOrDefault("KUBERNETES_EXEC_INFO", "{}");
        var credential =
                Json.object()
                        .put(
                                "apiVersion",
                                Json.parse(request)
                                        .path("apiVersion")
                                        .asString("client.authentication.k8s.io/v1"))
                        .put("kind", "ExecCredential");
        credential
                .putObject("status")
                .put("token", tokens.idToken())
                .put("expirationTimestamp", tokens.expiry().toString());
        System.out.println(credential);
    }
}
