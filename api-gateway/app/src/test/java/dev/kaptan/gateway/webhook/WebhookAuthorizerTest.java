package dev.kaptan.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.webhook.WebhookAuthorizer.WebhookSettings;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

class WebhookAuthorizerTest {

    private static final User ANN = User.of("ann", "dev");
    private static final RequestInfo PODS = get("/api/v1/namespaces/a/pods");

    private final AtomicLong nanos = new AtomicLong();
    private final List<ObjectNode> reviews = new ArrayList<>();
    private String status = "{\"allowed\": true, \"reason\": \"because\"}";

    private static RequestInfo get(String path) {
        return RequestInfoFactory.parse("GET", path, QueryParameters.NONE);
    }

    private ObjectNode respond(ObjectNode review, Duration timeout) throws IOException {
        reviews.add(review);
        if (status.isEmpty()) {
            throw new IOException("gone from https://inside.example");
        }
        ObjectNode response = Json.object();
        response.set("status", Json.parse(status));
        return response;
    }

    private WebhookAuthorizer authorizer(boolean denyOnFailure, String... conditions) {
        var settings =
                new WebhookSettings(
                        "company",
                        "v1",
                        Duration.ofSeconds(3),
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(30),
                        denyOnFailure,
                        List.of(conditions));
        return new WebhookAuthorizer(settings, this::respond, nanos::get);
    }

    @Test
    void sendsUpstreamsReviewFormatAndCachesTheResponse() {
        var authorizer = authorizer(true);

        assertThat(authorizer.authorize(ANN, PODS)).isEqualTo(new Decision.Allowed("because"));
        assertThat(reviews)
                .containsExactly(
                        Json.parseObject(
                                """
                                {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {
                                  "resourceAttributes": {"namespace": "a", "verb": "list", "version": "v1", "resource": "pods"},
                                  "user": "ann", "groups": ["dev"]}}
                                """
                                        .getBytes(java.nio.charset.StandardCharsets.UTF_8)));

        status = "{\"denied\": true}";
        nanos.addAndGet(Duration.ofSeconds(299).toNanos());
        assertThat(authorizer.authorize(ANN, PODS)).isInstanceOf(Decision.Allowed.class);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(authorizer.authorize(ANN, PODS)).isEqualTo(new Decision.Denied(""));
        status = "{}";
        nanos.addAndGet(Duration.ofSeconds(30).toNanos());
        assertThat(authorizer.authorize(ANN, PODS)).isEqualTo(new Decision.NoOpinion(""));
        assertThat(reviews).hasSize(3);
    }

    /** KEP-4601: a match condition can distinguish between selectors. */
    @Test
    void sendsTheSelectorsOfAList() {
        var condition =
                "request.resourceAttributes.fieldSelector.requirements.exists(r, r.key =="
                        + " 'spec.nodeName' && r.operator == 'In' && r.values == ['n'])";
        var pods = PODS.selecting("spec.nodeName=n,metadata.name!=a", "app in (b,a),!old");

        authorizer(true, condition).authorize(ANN, pods);
        assertThat(reviews.getFirst().at("/spec/resourceAttributes"))
                .isEqualTo(
                        Json.parse(
                                """
                                {"namespace": "a", "verb": "list", "version": "v1", "resource": "pods",
                                 "fieldSelector": {"requirements": [
                                   {"key": "metadata.name", "operator": "NotIn", "values": ["a"]},
                                   {"key": "spec.nodeName", "operator": "In", "values": ["n"]}]},
                                 "labelSelector": {"requirements": [
                                   {"key": "app", "operator": "In", "values": ["a", "b"]},
                                   {"key": "old", "operator": "DoesNotExist"}]}}
                                """));
        authorizer(true, condition).authorize(ANN, PODS.selecting("spec.nodeName=m", ""));
        assertThat(reviews).hasSize(1);
    }

    @Test
    void failuresFollowTheFailurePolicyAndHideTheAddress() {
        status = "";
        String reason = "the authorization webhook company is unavailable";

        assertThat(authorizer(true).authorize(ANN, PODS)).isEqualTo(new Decision.Denied(reason));
        var lenient = authorizer(false);
        assertThat(lenient.authorize(ANN, PODS)).isEqualTo(new Decision.NoOpinion(reason));

        status = "{\"allowed\": true, \"denied\": true}";
        assertThat(lenient.authorize(ANN, PODS)).isEqualTo(new Decision.NoOpinion(reason));
        status = "{\"allowed\": true}";
        assertThat(lenient.authorize(ANN, PODS))
                .as("failures are not remembered")
                .isEqualTo(new Decision.Allowed(""));
    }

    @Test
    void aRequestTimeoutDoesNotFallThroughToOtherAuthorizers() {
        status = "";
        var lenient = authorizer(false);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> lenient.authorize(ANN, PODS)).isInstanceOf(ApiException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void matchConditionsSelectTheRequestsToSend() {
        var authorizer =
                authorizer(
                        true,
                        "has(request.resourceAttributes)",
                        "request.resourceAttributes.namespace == 'a'",
                        "!('system:nodes' in request.groups)");

        assertThat(authorizer.authorize(ANN, get("/version")))
                .isEqualTo(new Decision.NoOpinion(""));
        assertThat(authorizer.authorize(ANN, get("/api/v1/nodes")))
                .isEqualTo(new Decision.NoOpinion(""));
        assertThat(authorizer.authorize(User.of("n", "system:nodes"), PODS))
                .isEqualTo(new Decision.NoOpinion(""));
        assertThat(reviews).isEmpty();
        assertThat(authorizer.authorize(ANN, PODS)).isEqualTo(new Decision.Allowed("because"));

        assertThat(
                        authorizer(true, "request.nonResourceAttributes.path == '/'")
                                .authorize(ANN, PODS))
                .as("a condition that fails")
                .isInstanceOf(Decision.Denied.class);
        assertThatThrownBy(() -> authorizer(true, "request.user"))
                .hasMessage("webhook.matchConditions[0].expression: must evaluate to bool");
    }
}
