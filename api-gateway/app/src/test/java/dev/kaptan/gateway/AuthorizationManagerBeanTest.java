package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.event.AbstractAuthenticationEvent;
import org.springframework.security.authorization.AuthorityAuthorizationManager;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.event.AuthorizationDeniedEvent;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tests a gateway to which an application has added Spring Security managers and listeners. */
class AuthorizationManagerBeanTest {

    private static final String BOB = "secret-1";
    private static final String ROOT = "root-token";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir private static Path folder;
    private static TestGateway gateway;

    @Configuration(proxyBeanMethods = false)
    static class Application {
        final List<String> events = new CopyOnWriteArrayList<>();

        @Bean
        @Order(2)
        AuthorizationManager<RequestInfo> onlyAuditors() {
            var auditors = AuthorityAuthorizationManager.<RequestInfo>hasAuthority("auditors");
            return (caller, request) ->
                    request.name().startsWith("audit") ? auditors.authorize(caller, request) : null;
        }

        @Bean
        @Order(1)
        AuthorizationManager<RequestInfo> byName() {
            return (_, request) ->
                    switch (request.name()) {
                        case "audit-2020" -> throw new AccessDeniedException("it is archived");
                        case "bug" -> throw new IllegalStateException("no database");
                        default -> new AuthorizationDecision(true);
                    };
        }

        @Bean
        AuthorizationManager<String> ofAnotherKind() {
            return (_, _) -> new AuthorizationDecision(false);
        }

        @EventListener
        void onDenial(AuthorizationDeniedEvent<RequestInfo> event) {
            events.add(
                    "denied "
                            + event.getAuthentication().get().getName()
                            + " "
                            + event.getObject().name());
            throw new IllegalStateException("a listener's failure changes no response");
        }

        @EventListener
        void onAuthentication(AbstractAuthenticationEvent event) {
            events.add(
                    event.getClass().getSimpleName() + " " + event.getAuthentication().getName());
        }
    }

    @BeforeAll
    static void letBobEdit() throws Exception {
        gateway = TestGateway.withBeans(folder, Application.class);
        var rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
        send(
                ROOT,
                rbac + "roles",
                """
                {"metadata": {"name": "maps"}, "rules": [{"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get"]}]}
                """);
        send(
                ROOT,
                rbac + "rolebindings",
                """
                {"metadata": {"name": "maps"}, "subjects": [{"kind": "User", "name": "bob"}],
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "maps"}}
                """);
        Polling.await("the binding").until(() -> get(BOB, MAPS + "/other").statusCode() == 404);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void theFirstManagerThatDeniesOverridesRbac() throws Exception {
        assertThat(get(BOB, MAPS + "/audit").body())
                .contains("\"code\":403", "denied by onlyAuditors");
        assertThat(get(BOB, MAPS + "/audit-2020").body())
                .contains("\"code\":403", "it is archived");
        assertThat(get(ROOT, MAPS + "/audit").statusCode()).isEqualTo(404);
    }

    @Test
    void aManagerCannotGrantWhatRbacDoesNot() throws Exception {
        assertThat(get(BOB, "/api/v1/secrets").statusCode()).isEqualTo(403);
    }

    @Test
    void aManagerThatThrowsDeniesTheRequest() throws Exception {
        assertThat(get(BOB, MAPS + "/bug").body())
                .contains("\"code\":403", "byName", "no database");
    }

    @Test
    void anAccessReviewAsksTheSameManagersAndPublishesNoDenial() throws Exception {
        var review =
                send(
                        BOB,
                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        """
                        {"spec": {"resourceAttributes": {"verb": "get", "resource": "configmaps", "namespace": "default", "name": "audit-review"}}}
                        """);

        assertThat(review).contains("\"denied\":true", "denied by onlyAuditors");
        assertThat(gateway.bean(Application.class).events)
                .doesNotContain("denied bob audit-review");
    }

    @Test
    void onlyRejectionsAndDenialsArePublished() throws Exception {
        get(BOB, "/api/v1/nodes/one");
        get("wrong", "/api");

        assertThat(gateway.bean(Application.class).events)
                .containsSubsequence(
                        "denied bob one",
                        "AuthenticationFailureBadCredentialsEvent system:anonymous")
                .doesNotContain("AuthenticationSuccessEvent bob");
    }

    @Test
    void theStartNamesThePortTheIssuersAndTheManagers() {
        assertThat(gateway.bean(Gateway.class).describe())
                .contains(
                        "port " + gateway.port(),
                        "https://kubernetes.default.svc",
                        "[byName, onlyAuditors,");
    }

    private static HttpResponse<String> get(String token, String path) throws Exception {
        try (var client = gateway.withoutCertificate()) {
            return gateway.get(client, path, "Authorization", "Bearer " + token);
        }
    }

    private static String send(String token, String path, String body) throws Exception {
        var request =
                gateway.request(path)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        try (var client = gateway.withoutCertificate()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
            return response.body();
        }
    }
}
