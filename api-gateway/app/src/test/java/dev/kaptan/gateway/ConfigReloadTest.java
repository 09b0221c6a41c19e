package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;

/** Tests that configuration files are reloaded while the gateway runs. */
@Tag("integration")
class ConfigReloadTest {

    private static final String NODES = "/api/v1/nodes";

    @TempDir static Path folder;
    private static Path authentication;
    private static Path authorization;
    private static TestGateway gateway;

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

    private static void anonymous(String config) throws IOException {
        Files.writeString(
                authentication,
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: %s
                """
                        .formatted(config));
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
        return gateway.get(gateway.untrustedClient(), NODES, "Authorization", "Bearer " + token)
                .statusCode();
    }

    private static String posted(HttpClient client, String path, String bearer, String field)
            throws IOException, InterruptedException {
        var request = gateway.request(path).POST(HttpRequest.BodyPublishers.noBody());
        if (bearer != null) {
            request.header("Authorization", "Bearer " + bearer);
        }
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.text(Json.parse(response.body()), field);
    }

    /** Returns the certificate that the server presents on a new connection. */
    private static Certificate serverCertificate() throws IOException, InterruptedException {
        var response = gateway.get(gateway.admin(), "/livez");
        assertThat(response.statusCode()).isEqualTo(200);
        return response.sslSession().orElseThrow().getPeerCertificates()[0];
    }

    @Test
    void presentsTheNewServerCertificate() throws Exception {
        Certificate first = serverCertificate();
        gateway.pki.server("apiserver", "localhost");
        Polling.await("the new certificate").until(() -> !serverCertificate().equals(first));
    }

    @Test
    void trustsTheNewClientCasAndNotTheOldOnes() throws Exception {
        Path file = gateway.pki.authorityFile();
        String own = Files.readString(file);
        var others = TestPki.in(Files.createDirectory(folder.resolve("others")), "others-ca");
        var client = gateway.client(others.client("CN=ann,O=system:masters"));
        assertThat(gateway.get(client, NODES).statusCode()).isEqualTo(401);
        Files.writeString(file, own + Files.readString(others.authorityFile()));
        Polling.await("the new authority")
                .until(() -> gateway.get(client, NODES).statusCode() == 200);
        String code = posted(client, "/ui/codes", null, "code");
        String token = posted(gateway.untrustedClient(), "/ui/session", code, "token");
        assertThat(withToken(token)).isEqualTo(200);
        Files.writeString(file, own);
        Polling.await("the old authorities")
                .until(() -> gateway.get(client, NODES).statusCode() == 401);
        Polling.await("the end of the session").until(() -> withToken(token) == 401);
    }

    @Test
    void reloadsAnonymousAccessAndIgnoresABrokenFile() throws Exception {
        assertThat(anonymously("/version")).isEqualTo(200);
        anonymous("{enabled: true, conditions: [{path: /livez}]}");
        Polling.await("the bound").until(() -> anonymously("/version") == 401);
        anonymous("nobody");
        String failures =
                "apiserver_authentication_config_controller_automatic_reloads_total"
                        + "\\{apiserver_id_hash=\"sha256:[0-9a-f]{64}\",status=\"failure\"} 1\\.0";
        Polling.await("the failure")
                .until(() -> metrics().lines().anyMatch(line -> line.matches(failures)));
        assertThat(anonymously("/livez")).isEqualTo(200);
        assertThat(anonymously("/version")).isEqualTo(401);
        anonymous("{enabled: true}");
        Polling.await("the rule of before").until(() -> anonymously("/version") == 200);
    }

    @Test
    void reloadsTheAuthorizers() throws Exception {
        assertThat(bob()).isEqualTo(403);
        authorizers("{type: AlwaysAllow, name: all}");
        Polling.await("permission").until(() -> bob() == 200);
        authorizers("{type: RBAC, name: rbac}");
        Polling.await("refusal").until(() -> bob() == 403);
    }
}
