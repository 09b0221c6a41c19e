package dev.kaptan.api.engine.server.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.authorization.ImpersonationMode;
import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.api.engine.server.exchange.FakeExchange;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.AccessListener;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

class ImpersonationAuthorizerTest {

    private static final String PODS = "GET /api/v1/namespaces/a/pods";

    private final List<String> denied = new ArrayList<>();
    private KubernetesRelease release = KubernetesRelease.V1_36;
    private User caller = User.of("robot");

    private static String describe(RequestInfo access) {
        return (access.verb() + " " + access.resource() + " " + access.name()).strip();
    }

    /** The headers are pairs like {@code Group=dev}. */
    private ImpersonationMode authorize(String request, String headers, String... granted) {
        var sent = new HashMap<String, String>();
        for (String header : headers.split(" ", -1)) {
            sent.put("Impersonate-" + header.split("=", 2)[0], header.split("=", 2)[1]);
        }
        var exchange =
                new FakeExchange(
                        request.split(" ", 2)[0], request.split(" ", 2)[1], "192.0.2.1", sent);
        exchange.setUser(AuthenticatedUser.of(caller));
        var listener =
                new AccessListener() {
                    @Override
                    public void denied(User user, RequestInfo access, String reason) {
                        denied.add(describe(access));
                    }
                };
        Authorizer authorizer =
                (user, access) ->
                        Set.of(granted).stream().anyMatch(describe(access)::matches)
                                ? new Authorizer.Decision.Allowed("")
                                : new Authorizer.Decision.NoOpinion("");
        return new ImpersonationAuthorizer(release, listener).authorize(exchange, authorizer);
    }

    private void assertDenied(String missing, String request, String headers, String... granted) {
        denied.clear();
        assertThatThrownBy(() -> authorize(request, headers, granted))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.code()).isEqualTo(403));
        assertThat(denied).containsExactly(missing);
    }

    @Test
    void needsAPermissionForTheRequestAndOneForEachAttribute() {
        String[] granted = {
            "impersonate-on:user-info:list pods", "impersonate:user-info users ann"
        };

        var mode = authorize(PODS, "User=ann", granted);

        assertThat(mode.constraint()).isEqualTo("impersonate:user-info");
        assertThat(mode.user()).isEqualTo(User.of("ann", User.AUTHENTICATED_GROUP));
        assertDenied(
                "impersonate-on:user-info:list secrets",
                "GET /api/v1/secrets",
                "User=ann",
                granted);
        assertDenied("impersonate:user-info users bob", PODS, "User=bob", granted);
        assertDenied("impersonate:user-info groups dev", PODS, "User=ann Group=dev", granted);
        assertDenied("impersonate:user-info uids 7", PODS, "User=ann Uid=7", granted);
        assertDenied(
                "impersonate:user-info userextras x", PODS, "User=ann Extra-a.io%2Fb=x", granted);
    }

    @ParameterizedTest
    @CsvSource({
        "GET /api/v1/pods, User=ann Group=system:masters, users ann",
        "GET /api/v1/pods, User=ann Group=, users ann",
        "GET /api/v1/pods, User=ann Extra-team=x, users ann",
        "GET /api/v1/pods, User=ann Extra-a.io%2Fb=, users ann",
        "GET /api/v1/pods, User=system:node:n Group=dev, users system:node:n",
        "GET /api/v1/pods, User=system:serviceaccount:a:b Uid=7, serviceaccounts b",
        "POST /path, User=ann, users ann"
    })
    void noConstrainedPermissionCovers(String request, String headers, String identity) {
        assertDenied("impersonate " + identity, request, headers, "impersonate[-:].*");
    }

    @Test
    void aServiceAccountHasItsOwnModeAndGroups() {
        String header = "User=system:serviceaccount:a:b";

        assertThat(authorize(PODS, header, ".*:serviceaccount\\b.*").user())
                .isEqualTo(User.serviceAccount("a", "b"));
        assertDenied("impersonate-on:serviceaccount:list pods", PODS, header, ".*:user-info.*");
    }

    @Test
    void anAccountOnANodeMayImpersonateOnlyThatNode() {
        var extra = Map.of("authentication.kubernetes.io/node-name", List.of("n"));
        caller = new User("system:serviceaccount:a:b", "", List.of(), extra);
        String associated = ".*:associated-node.*";

        assertThat(authorize(PODS, "User=system:node:n", associated).user().groups())
                .containsExactly("system:nodes", User.AUTHENTICATED_GROUP);
        assertDenied(
                "impersonate-on:arbitrary-node:list pods", PODS, "User=system:node:m", associated);
        assertThat(authorize(PODS, "User=system:node:m", ".*:arbitrary-node.*").constraint())
                .isEqualTo("impersonate:arbitrary-node");

        caller = new User("robot", "", List.of(), extra);
        assertDenied(
                "impersonate-on:arbitrary-node:list pods", PODS, "User=system:node:n", associated);
    }

    @Test
    void theVerbImpersonateCoversEveryRequestAndReportsNoDenial() {
        assertThat(authorize(PODS, "User=ann", "impersonate users ann").constraint()).isNull();
        assertThat(denied).isEmpty();
        assertDenied("impersonate groups dev", PODS, "User=ann Group=dev", "impersonate users ann");
    }

    @Test
    void earlierReleasesKnowOnlyTheVerbImpersonate() {
        release = KubernetesRelease.V1_35;

        assertDenied("impersonate users ann", PODS, "User=ann", "impersonate[-:].*");
    }
}
