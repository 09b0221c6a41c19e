package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;

/** Files that change while a gateway runs hold without a restart. */
class ConfigReloadTest {

    private static final String NODES = "/api/v1/nodes";
    private static final long A_MINUTE = 60_000_000_000L;

    @TempDir static Path folder;
    private static Path authentication;
    private static Path authorization;
    private static TestGateway gateway;

    /** Something that is looked at until it is so. */
    @FunctionalInterface
    private interface AwaitedCondition {
        boolean holds() throws IOException, InterruptedException;
    }

    @BeforeAll
    static void start() throws IOException {
        authentication = folder.resolve("authentication.yaml");
        authorization = folder.resolve("authorization.yaml");
        anonymous("{enabled: true}");
        authorizers("{type: RBAC, name: rbac}");
        gateway =
                TestGateway.start(
                        Files.createDirectory(folder.resolve("gateway")),
                        ApiServer::start,
                        "--kaptan.gateway.authentication-config=" + authentication,
                        "--kaptan.gateway.authorization-config=" + authorization);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static void anonymous(String said) throws IOException {
        Files.writeString(
                authentication,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: %s
                """
                        .formatted(said));
    }

    private static void authorizers(String named) throws IOException {
        Files.writeString(
                authorization,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthorizationConfiguration
                authorizers: [%s]
                """
                        .formatted(named));
    }

    private static void await(String what, AwaitedCondition check) throws Exception {
        long end = System.nanoTime() + A_MINUTE;
        while (!check.holds()) {
            assertThat(System.nanoTime()).as(what + " within a minute").isLessThan(end);
            Thread.sleep(100);
        }
    }

    private static int anonymously(String path) throws IOException, InterruptedException {
        return gateway.get(gateway.withoutCertificate(), path).statusCode();
    }

    private static int bob() throws IOException, InterruptedException {
        return gateway.get(gateway.withoutCertificate(), NODES, "Authorization", "Bearer secret-1")
                .statusCode();
    }

    private static String metrics() throws IOException, InterruptedException {
        return gateway.get(gateway.admin(), "/metrics").body();
    }

    private static int withToken(String token) throws IOException, InterruptedException {
        return gateway.get(gateway.stranger(), NODES, "Authorization", "Bearer " + token)
                .statusCode();
    }

    private static String posted(HttpClient client, String path, String bearer, String field)
            throws IOException, InterruptedException {
        var request = gateway.request(path).POST(HttpRequest.BodyPublishers.noBody());
        if (bearer != null) {
            request.header("Authorization", "Bearer " + bearer);
        }
        var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.text(Json.parse(answer.body()), field);
    }

    /** What the server shows to a client that connects now. */
    private static Certificate shown() throws IOException, InterruptedException {
        var answer = gateway.get(gateway.admin(), "/livez");
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.sslSession().orElseThrow().getPeerCertificates()[0];
    }

    @Test
    void theServerShowsItsNewCertificate() throws Exception {
        Certificate first = shown();
        gateway.pki.server("apiserver", "localhost");
        await("the new certificate", () -> !shown().equals(first));
    }

    @Test
    void theNewAuthoritiesOfClientsCountAndTheOldOnesDoNot() throws Exception {
        Path file = gateway.pki.authorityFile();
        String own = Files.readString(file);
        var others = TestPki.in(Files.createDirectory(folder.resolve("others")), "others-ca");
        var client = gateway.client(others.client("CN=ann,O=system:masters"));
        assertThat(gateway.get(client, NODES).statusCode()).isEqualTo(401);
        Files.writeString(file, own + Files.readString(others.authorityFile()));
        await("the new authority", () -> gateway.get(client, NODES).statusCode() == 200);
        String code = posted(client, "/ui/codes", null, "code");
        String token = posted(gateway.stranger(), "/ui/session", code, "token");
        assertThat(withToken(token)).isEqualTo(200);
        Files.writeString(file, own);
        await("the old authorities", () -> gateway.get(client, NODES).statusCode() == 401);
        await("the end of the session", () -> withToken(token) == 401);
    }

    @Test
    void whoNeedsNoCredentialsChangesAndABrokenFileChangesNothing() throws Exception {
        assertThat(anonymously("/version")).isEqualTo(200);
        anonymous("{enabled: true, conditions: [{path: /livez}]}");
        await("the bound", () -> anonymously("/version") == 401);
        anonymous("nobody");
        String failures =
                "apiserver_authentication_config_controller_automatic_reloads_total"
                        + "\\{apiserver_id_hash=\"sha256:[0-9a-f]{64}\",status=\"failure\"} 1\\.0";
        await("the failure", () -> metrics().lines().anyMatch(line -> line.matches(failures)));
        assertThat(anonymously("/livez")).isEqualTo(200);
        assertThat(anonymously("/version")).isEqualTo(401);
        anonymous("{enabled: true}");
        await("the rule of before", () -> anonymously("/version") == 200);
    }

    @Test
    void authorizersChange() throws Exception {
        assertThat(bob()).isEqualTo(403);
        authorizers("{type: AlwaysAllow, name: all}");
        await("permission", () -> bob() == 200);
        authorizers("{type: RBAC, name: rbac}");
        await("refusal", () -> bob() == 403);
    }
}
