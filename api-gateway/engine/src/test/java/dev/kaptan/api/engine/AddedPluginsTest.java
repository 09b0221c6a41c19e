package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kaptan.api.engine.authentication.TokenAuthenticators;
import dev.kaptan.api.engine.authorization.AddedAuthorizers;
import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.PolicyRule;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Added admission plugins, authenticators and authorizers that work, throw and block. */
class AddedPluginsTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final Semaphore BLOCKED = new Semaphore(0);
    private static final TestServer CLUSTER =
            new TestServer(Set.of("Off"), new Scripted(), new Named("Off"), new WidgetController());

    /** Misbehaves as the name of the object, the token or the name of the user says. */
    private static final class Scripted
            implements MutatingAdmissionPlugin,
                    ValidatingAdmissionPlugin,
                    TokenAuthenticator,
                    Authorizer {

        private static void misbehave(String phase, String instruction) {
            if (instruction.equals(phase + "-throw")) {
                throw new NoClassDefFoundError("Missing");
            } else if (instruction.equals(phase + "-block")) {
                BLOCKED.acquireUninterruptibly();
            }
        }

        @Override
        public Duration timeout() {
            return Duration.ofMillis(1000);
        }

        @Override
        public void mutate(AdmissionRequest request) {
            misbehave("mutate", request.name());
            if (request.isFor("", "configmaps")) {
                var data =
                        request.requireObject()
                                .withObject("/data")
                                .put("by", request.user().name());
                if (request.name().equals("mutate-type")) {
                    data.put("by", 5);
                }
            }
        }

        @Override
        public void validate(AdmissionRequest request) {
            misbehave("validate", request.name());
            if (request.name().equals("refused")) {
                throw request.forbidden(
                        "written by " + request.requireObject().at("/data/by").asString());
            }
            request.requireObject().withObject("/metadata/labels").put("discarded", "yes");
        }

        @Override
        public Identity authenticate(String token, List<String> audiences) {
            misbehave("token", token);
            return token.equals("known") ? new Identity(User.of("ada")) : null;
        }

        @Override
        public Decision authorize(User user, RequestInfo request) {
            misbehave("authorize", request.name());
            return switch (request.name()) {
                case "granted" -> new Decision.Allowed("granted");
                case "denied" -> new Decision.Denied("denied");
                default -> Decision.NO_OPINION;
            };
        }
    }

    private record Named(String name) implements ValidatingAdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            throw request.forbidden("never");
        }
    }

    private static final class WidgetController implements ControllerPlugin {
        @Override
        public List<PolicyRule> rules() {
            return List.of(PolicyRule.allVerbs("example.com", "widgets"));
        }

        @Override
        public ControlLoop create(ControllerContext context) {
            throw new AssertionError("the API server runs no controller");
        }
    }

    @AfterAll
    static void close() {
        BLOCKED.release(100);
        CLUSTER.close();
    }

    private static String map(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"}}";
    }

    @Test
    void admissionMutatesAndThenValidates() {
        var created = CLUSTER.post(MAPS, map("plain"));
        assertThat(Json.text(created, "data", "by")).isEqualTo("admin");
        assertThat(created.at("/metadata/labels").isMissingNode()).isTrue();
        var refused = CLUSTER.failure(call("POST", MAPS, map("refused")));
        assertThat(refused.code()).isEqualTo(403);
        assertThat(refused).hasMessage("configmaps \"refused\" is forbidden: written by admin");
    }

    @ParameterizedTest
    @CsvSource({
        "mutate-throw, NoClassDefFoundError: Missing",
        "mutate-block, timed out after 1000 ms",
        "mutate-type, data",
        "validate-throw, NoClassDefFoundError: Missing",
        "validate-block, timed out after 1000 ms"
    })
    void brokenAdmissionFailsOnlyItsRequest(String name, String problem) {
        var failure = CLUSTER.failure(call("POST", MAPS, map(name)));
        assertThat(failure.code()).isEqualTo(500);
        assertThat(failure).hasMessageContainingAll("plugin \"Scripted\" failed", problem);
        assertThat(CLUSTER.failure(call("GET", MAPS + "/" + name, "")).code()).isEqualTo(404);
        CLUSTER.post(MAPS, map("after-" + name));
    }

    private static JsonNode reviewToken(String token) {
        return CLUSTER.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\":{\"token\":\"" + token + "\"}}")
                .path("status");
    }

    @Test
    void anAuthenticatorServesRequestsAndTokenReviewsAndFailsClosed() {
        var tokens = CLUSTER.server.tokens();
        assertThatThrownBy(() -> tokens.authenticate("token-block", List.of()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining("\"Scripted\" failed: timed out");
        assertThat(Json.text(reviewToken("token-throw"), "error")).contains("\"Scripted\" failed");
        assertThat(Json.text(reviewToken("known"), "user", "username")).isEqualTo("ada");
        assertThat(tokens.authenticate("known", List.of()).user().name()).isEqualTo("ada");
        assertThat(tokens.authenticate("known", List.of("another-audience"))).isNull();
        assertThat(tokens.authenticate("unknown", List.of())).isNull();
    }

    /** RBAC allows the scheduler and all authenticated users to create the reviewed resource. */
    @ParameterizedTest
    @CsvSource({
        "ada, get, granted, true, granted",
        "ada, get, other, false, ''",
        "ada, create, other, true, RBAC",
        "ada, create, denied, false, denied",
        "ada, create, authorize-throw, false, \"Scripted\" failed",
        "ada, create, authorize-block, false, \"Scripted\" failed: timed out",
        "system:kube-scheduler, create, authorize-block, true, RBAC",
        "system:kube-scheduler, get, granted, true, granted"
    })
    void anAuthorizerComesBeforeRbacExceptForComponents(
            String user, String verb, String name, boolean allowed, String reason) {
        var review =
                """
                {"spec": {"user": "%s", "groups": ["system:authenticated"], "resourceAttributes":
                  {"verb": "%s", "group": "authentication.k8s.io", "resource": "selfsubjectreviews", "name": "%s"}}}
                """
                        .formatted(user, verb, name);
        var status =
                CLUSTER.post("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                        .path("status");
        assertThat(status.path("allowed").asBoolean()).isEqualTo(allowed);
        assertThat(Json.text(status, "reason")).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"example.com, widgets, true", "events.k8s.io, events, true", "'', secrets, false"})
    void theAccountOfAControllerHasItsRules(String group, String resource, boolean allowed) {
        var account = User.of("system:serviceaccount:kube-system:widget-controller");
        var request = new RequestInfo(true, "create", "", group, "v1", "default", resource, "", "");
        assertThat(
                        CLUSTER.server.authorizer().authorize(account, request)
                                instanceof Authorizer.Decision.Allowed)
                .isEqualTo(allowed);
    }

    @Test
    void aBrokenAuthenticatorDoesNotDisableTheNextOne() {
        TokenAuthenticator broken =
                (token, audiences) -> {
                    throw new IllegalStateException("broken");
                };
        TokenAuthenticator next =
                (token, audiences) ->
                        token.equals("known")
                                ? new TokenAuthenticator.Identity(User.of("ada"))
                                : null;
        var union = TokenAuthenticators.added(Plugins.of(broken, next));

        assertThat(union.authenticate("known", List.of()).user().name()).isEqualTo("ada");
        assertThatThrownBy(() -> union.authenticate("other", List.of()))
                .isInstanceOf(InvalidTokenException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "ada, system:authenticated, true",
        "ada, system:masters, false",
        "ada, system:nodes, false",
        "system:kube-scheduler, staff, false",
        "system:serviceaccount:kube-system:a, staff, false"
    })
    void anAddedAuthenticatorCannotNameTheClustersOwnUsers(
            String name, String group, boolean valid) {
        TokenAuthenticator added =
                (token, audiences) -> new TokenAuthenticator.Identity(User.of(name, group));

        var failure =
                catchThrowable(() ->
                        TokenAuthenticators.added(Plugins.of(added)).authenticate("t", List.of()));

        assertThat(failure instanceof InvalidTokenException).isEqualTo(!valid);
    }

    /** A kubelet would restart an API server whose probes fail. */
    @ParameterizedTest
    @CsvSource({"/livez, true", "/readyz, true", "/version, false"})
    void anAddedAuthorizerCannotDenyHealthProbes(String path, boolean allowed) {
        Authorizer rbac = (user, request) -> new Authorizer.Decision.Allowed("");
        Authorizer added = (user, request) -> new Authorizer.Decision.Denied("");

        var decision =
                AuthorizerFactory.NODE_RBAC
                        .create(rbac, rbac, AddedAuthorizers.of(Plugins.of(added)))
                        .authorize(
                                User.anonymous(),
                                RequestInfoFactory.parse("GET", path, QueryParameters.NONE));

        assertThat(decision instanceof Authorizer.Decision.Allowed).isEqualTo(allowed);
    }

    @Test
    void theNameOfABuiltInPluginStopsTheStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TestServer(Set.of(), new Named("LimitRanger")))
                .withMessageContaining("has the name of the built-in LimitRanger");
    }
}
