package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;

/** Tests authentication and impersonation. */
class AuthenticationTest {

    private static final String WHO = "/whoami";
    private static final String PODS = "/api/v1/namespaces/default/pods";

    @TempDir static Path folder;
    private static final ScriptedEngine engine = new ScriptedEngine();
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, config -> engine);
        engine.on(WHO, AuthenticationTest::who);
        engine.on(PODS, AuthenticationTest::who);
        for (var user : new String[] {"alice", "bob", "system:anonymous", "carol"}) {
            engine.grant(user, "get", "", "");
        }
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static ApiResponse who(ApiRequest request) {
        var user = request.user();
        var text = user.name() + " " + user.uid() + " " + user.groups() + " " + user.extra();
        return ScriptedEngine.text(text);
    }

    @Test
    void readsTheUserFromTheClientCertificate() throws Exception {
        var alice = gateway.clientOf("CN=alice,O=dev,O=ops");
        assertThat(gateway.get(alice, WHO).body())
                .startsWith("alice  [dev, ops, system:authenticated]")
                .contains("authentication.kubernetes.io/credential-id=[X509SHA256=");
    }

    /**
     * Implementations disagree on which name counts, and the signer may have checked the other one.
     */
    @Test
    void returns401ForACertificateWithSeveralCommonNames() throws Exception {
        assertUnauthorized(gateway.get(gateway.clientOf("CN=admin,O=dev,CN=alice"), WHO));
        assertUnauthorized(gateway.get(gateway.clientOf("O=dev,CN=admin+CN=alice"), WHO));
    }

    @Test
    void aCertificateMayHaveOneUid() throws Exception {
        var subject = "CN=alice,1.3.6.1.4.1.57683.2=uid-9";

        assertThat(gateway.get(gateway.clientOf(subject), WHO).body()).contains("uid-9");
        assertUnauthorized(
                gateway.get(gateway.clientOf(subject + ",1.3.6.1.4.1.57683.2=other"), WHO));
    }

    @Test
    void returns401ForACertificateFromAnotherCa() throws Exception {
        assertUnauthorized(gateway.get(gateway.untrustedClient(), WHO));
    }

    @Test
    void returns401ForAnExpiredCertificate() throws Exception {
        var expired = gateway.pki.client("CN=alice", Duration.ofHours(-1));
        assertUnauthorized(gateway.get(gateway.client(expired), WHO));
    }

    @Test
    void returns401ForAServerCertificate() throws Exception {
        var server = gateway.pki.server("alice", "alice");
        assertUnauthorized(gateway.get(gateway.client(server), WHO));
    }

    @Test
    void prefersAValidTokenToAnInvalidCertificate() throws Exception {
        var response =
                gateway.get(gateway.untrustedClient(), WHO, "Authorization", "Bearer root-token");
        assertThat(response.body()).startsWith("root ");
    }

    @Test
    void acceptsTokensFromTheTokenFile() throws Exception {
        var response =
                gateway.get(gateway.withoutCertificate(), WHO, "Authorization", "bearer secret-1");
        assertThat(response.body()).isEqualTo("bob uid-7 [dev, ops, system:authenticated] {}");
    }

    @Test
    void returns401ForAnUnknownToken() throws Exception {
        assertUnauthorized(
                gateway.get(gateway.withoutCertificate(), WHO, "Authorization", "Bearer none"));
        assertUnauthorized(
                gateway.get(gateway.withoutCertificate(), WHO, "Authorization", "Bearer expired"));
    }

    @Test
    void treatsAnEmptyTokenAsAbsent() throws Exception {
        var response = gateway.get(gateway.withoutCertificate(), WHO, "Authorization", "Bearer ");
        assertThat(response.body()).startsWith("system:anonymous ");
    }

    /** HTTP/2 forbids white space around a header value, but curl and client-go send it. */
    @Test
    void trimsHeaderValuesOverHttp2() throws Exception {
        var client = new RawHttp2Client(gateway, "CN=alice");
        String plain = client.get("Bearer");
        assertThat(plain).isNotEmpty().doesNotContain("\"code\":400");
        assertThat(client.get("Bearer ")).isEqualTo(plain);
        assertThat(client.get("\tBearer \t")).isEqualTo(plain);
        assertThat(client.get("Bearer a\r ")).contains("\"code\":400");
    }

    private static void assertUnauthorized(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(401);
        var status = Json.parse(response.body());
        assertThat(Json.text(status, "reason")).isEqualTo("Unauthorized");
        assertThat(Json.text(status, "message")).isEqualTo("Unauthorized");
    }

    @Test
    void treatsClientsWithoutCredentialsAsAnonymous() throws Exception {
        assertThat(gateway.get(gateway.withoutCertificate(), WHO).body())
                .isEqualTo("system:anonymous  [system:unauthenticated] {}");
    }

    @Test
    void namesTheMissingPermission() throws Exception {
        var alice = gateway.clientOf("CN=alice");
        var response = gateway.get(alice, PODS);
        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(Json.text(Json.parse(response.body()), "message"))
                .isEqualTo(
                        "pods is forbidden: User \"alice\" cannot list resource \"pods\" in API"
                                + " group \"\" in the namespace \"default\"");
    }

    @Test
    void allowsImpersonationWithPermission() throws Exception {
        engine.grant("alice", "impersonate", "users", "carol");
        engine.grant("alice", "impersonate", "groups", "testers");
        engine.grant("alice", "impersonate", "userextras", "blue");
        engine.grant("alice", "impersonate", "uids", "u-1");
        var response =
                gateway.get(
                        gateway.clientOf("CN=alice"),
                        WHO,
                        "Impersonate-User",
                        "carol",
                        "Impersonate-Group",
                        "testers",
                        "Impersonate-Uid",
                        "u-1",
                        "Impersonate-Extra-Team%2fcolour",
                        "blue");
        assertThat(response.body())
                .isEqualTo("carol u-1 [testers, system:authenticated] {team/colour=[blue]}");
    }

    @Test
    void rejectsImpersonationWithoutPermission() throws Exception {
        var bob = gateway.clientOf("CN=bob");
        var response = gateway.get(bob, WHO, "Impersonate-User", "root");
        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(Json.text(Json.parse(response.body()), "message"))
                .isEqualTo(
                        "forbidden: User \"bob\" cannot impersonate-on:user-info:get path"
                                + " \"/whoami\"");
    }

    @Test
    void anImpersonatedServiceAccountGetsItsGroups() throws Exception {
        var admin = gateway.admin();
        engine.grant("system:serviceaccount:web:shop", "get", "", "");
        var response =
                gateway.get(admin, WHO, "Impersonate-User", "system:serviceaccount:web:shop");
        assertThat(response.body())
                .isEqualTo(
                        "system:serviceaccount:web:shop  [system:serviceaccounts,"
                                + " system:serviceaccounts:web, system:authenticated] {}");
    }

    @Test
    void rejectsImpersonatingGroupsWithoutAUser() throws Exception {
        var response = gateway.get(gateway.admin(), WHO, "Impersonate-Group", "ops");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("without impersonating a user");
    }
}
