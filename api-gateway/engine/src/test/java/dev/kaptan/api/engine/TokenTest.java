package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

class TokenTest {

    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final AtomicReference<Instant> now =
            new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final InstantSource source = now::get;
    private final TestServer cluster = new TestServer(source.withZone(ZoneOffset.UTC));
    private ObjectNode account;

    @BeforeEach
    void account() {
        account = cluster.post(ACCOUNTS, "{\"metadata\":{\"name\":\"default\"}}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private ObjectNode pod(String name) {
        return cluster.post(
                PODS,
                "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"busybox:1.36\"}]}}"
                        .formatted(name));
    }

    private String token(String spec) {
        var response = cluster.post(ACCOUNTS + "/default/token", "{\"spec\":{" + spec + "}}");
        return Json.text(response, "status", "token");
    }

    private String userOf(String token, String... audiences) {
        var identity = cluster.server.tokens().authenticate(token, List.of(audiences));
        return identity == null ? "nobody" : identity.user().name();
    }

    @Test
    void admissionSeesTheTokenRequestAndItsWarningsReachTheClient() {
        String api = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic";
        cluster.post(
                api + "ies",
                """
                {"metadata":{"name":"p"},"spec":{
                  "matchConstraints":{"resourceRules":[{"operations":["CREATE"],"apiGroups":[""],
                    "apiVersions":["v1"],"resources":["serviceaccounts/token"]}]},
                  "validations":[{"expression":"!request.dryRun","message":"a rehearsal"}]}}
                """);
        cluster.post(
                api + "ybindings",
                "{\"metadata\":{\"name\":\"b\"},\"spec\":{\"policyName\":\"p\",\"validationActions\":[\"Warn\"]}}");
        cluster.get(api + "ies");
        cluster.get(api + "ybindings");
        String rehearsal = ACCOUNTS + "/default/token?dryRun=All";
        var response =
                (ApiResponse.Document) cluster.send(call("POST", rehearsal, "{\"spec\":{}}"));
        assertThat(response.warnings())
                .containsExactly(
                        "Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b':"
                                + " a rehearsal");
    }

    @Test
    void issuesTokensThatItVerifies() {
        String token = token("");
        var identity = cluster.server.tokens().authenticate(token, List.of());
        assertThat(identity.user().name()).isEqualTo("system:serviceaccount:default:default");
        assertThat(identity.user().uid()).isEqualTo(Json.text(account, "metadata", "uid"));
        assertThat(identity.user().groups())
                .contains("system:serviceaccounts", "system:serviceaccounts:default");
    }

    @Test
    void onlyTheDefaultTokenOfAPodOutlivesItsAnnouncedExpiry() throws Exception {
        pod("p");
        String bound = ",\"boundObjectRef\":{\"kind\":\"Pod\",\"name\":\"p\"}";
        var response =
                cluster.post(
                        ACCOUNTS + "/default/token",
                        "{\"spec\":{\"expirationSeconds\":3607" + bound + "}}");
        String extended = Json.text(response, "status", "token");
        var others =
                List.of(
                        token("\"expirationSeconds\":3607"),
                        token("\"expirationSeconds\":3600" + bound));
        String foreign = token("\"expirationSeconds\":3607,\"audiences\":[\"vault\"]" + bound);
        Instant announced = now.get().plusSeconds(3607);

        assertThat(Json.text(response, "status", "expirationTimestamp"))
                .isEqualTo(announced.toString());
        assertThat(Json.at(response, "spec", "expirationSeconds").asInt()).isEqualTo(3607);
        assertThat(SignedJWT.parse(extended).getJWTClaimsSet().getJSONObjectClaim("kubernetes.io"))
                .containsEntry("warnafter", announced.getEpochSecond());
        now.set(now.get().plus(Duration.ofDays(364)));
        assertThat(userOf(extended)).isEqualTo("system:serviceaccount:default:default");
        others.forEach(
                other -> assertThatThrownBy(() -> userOf(other)).hasMessageContaining("expired"));
        assertThatThrownBy(() -> userOf(foreign, "vault")).hasMessageContaining("expired");
        now.set(now.get().plus(Duration.ofDays(1)));
        assertThatThrownBy(() -> userOf(extended)).hasMessageContaining("expired");
    }

    @Test
    void aSingleAudienceIsWrittenAsAnArray() throws Exception {
        var jwt = SignedJWT.parse(token("\"audiences\":[\"vault\"]"));

        assertThat(jwt.getPayload().toString()).contains("\"aud\":[\"vault\"]");
    }

    @Test
    void ignoresTokensOfOtherIssuers() {
        assertThat(userOf("static-token")).isEqualTo("nobody");
        assertThat(userOf("a.b.c")).isEqualTo("nobody");
    }

    @Test
    void rejectsForgedAndExpiredTokens() {
        String token = token("");
        int dot = token.lastIndexOf('.');
        String forged = token.substring(0, dot + 1) + "A".repeat(token.length() - dot - 1);
        assertThatThrownBy(() -> userOf(forged)).isInstanceOf(InvalidTokenException.class);
        assertThatThrownBy(() -> userOf(token + "!")).isInstanceOf(InvalidTokenException.class);
        now.set(now.get().plus(Duration.ofMinutes(61)));
        assertThatThrownBy(() -> userOf(token))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining("expired");
    }

    @Test
    void rejectsOtherAudiences() {
        String token = token("\"audiences\":[\"vault\"]");
        assertThat(userOf(token, "vault")).isEqualTo("system:serviceaccount:default:default");
        assertThatThrownBy(() -> userOf(token)).hasMessageContaining("audience");
    }

    @Test
    void bindsTokensToPods() {
        ObjectNode pod = pod("p");
        String bound =
                token(
                        "\"boundObjectRef\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"name\":\"p\",\"uid\":\"%s\"}"
                                .formatted(Json.text(pod, "metadata", "uid")));
        assertThat(userOf(bound)).isEqualTo("system:serviceaccount:default:default");
        cluster.delete(PODS + "/p");
        cluster.get(PODS); // waits for the cache against which tokens are checked
        assertThatThrownBy(() -> userOf(bound)).hasMessageContaining("pods \"p\"");
        pod("p");
        assertThatThrownBy(() -> userOf(bound)).hasMessageContaining("pods \"p\"");
    }

    @Test
    void rejectsAVerifiedTokenOnceItExpires() {
        String token = token("");
        cluster.get(ACCOUNTS);
        userOf(token);
        now.set(now.get().plus(Duration.ofMinutes(61)));
        assertThatThrownBy(() -> userOf(token)).hasMessageContaining("expired");
    }

    @Test
    void rejectsAVerifiedTokenAMinuteAfterItsAccountStartsTerminating() {
        String token = token("");
        cluster.merge(
                ACCOUNTS + "/default", "{\"metadata\":{\"finalizers\":[\"example.com/hold\"]}}");
        userOf(token);
        cluster.delete(ACCOUNTS + "/default");
        cluster.get(ACCOUNTS);
        assertThat(userOf(token)).isEqualTo("system:serviceaccount:default:default");
        now.set(now.get().plusSeconds(61));
        assertThatThrownBy(() -> userOf(token)).hasMessageContaining("has been deleted");
    }

    @Test
    void rejectsTokensOfDeletedAccounts() {
        String token = token("");
        cluster.delete(ACCOUNTS + "/default");
        cluster.get(ACCOUNTS); // waits for the cache against which tokens are checked
        assertThatThrownBy(() -> userOf(token)).isInstanceOf(InvalidTokenException.class);
    }

    @Test
    void rejectsTokensForPodsOfOtherAccounts() {
        cluster.post(ACCOUNTS, "{\"metadata\":{\"name\":\"other\"}}");
        pod("p");
        var failure =
                cluster.failure(
                        call(
                                "POST",
                                ACCOUNTS + "/other/token",
                                "{\"spec\":{\"boundObjectRef\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"name\":\"p\"}}}"));
        assertThat(failure.code()).isEqualTo(400);
        assertThat(failure.getMessage()).contains("different serviceaccount name");
    }

    @Test
    void rejectsLifetimesThatAreTooShort() {
        var failure =
                cluster.failure(
                        call(
                                "POST",
                                ACCOUNTS + "/default/token",
                                "{\"spec\":{\"expirationSeconds\":10}}"));
        assertThat(failure.code()).isEqualTo(422);
        assertThat(failure.getMessage())
                .contains("may not specify a duration less than 10 minutes");
    }

    @Test
    void reviewsTokens() {
        String path = "/apis/authentication.k8s.io/v1/tokenreviews";
        var good = cluster.post(path, "{\"spec\":{\"token\":\"" + token("") + "\"}}");
        assertThat(Json.at(good, "status", "authenticated").asBoolean()).isTrue();
        assertThat(Json.text(good, "status", "user", "username"))
                .isEqualTo("system:serviceaccount:default:default");
        var bad = cluster.post(path, "{\"spec\":{\"token\":\"nonsense\"}}");
        assertThat(Json.at(bad, "status", "authenticated").asBoolean(false)).isFalse();
    }

    @Test
    void usesItsClock() {
        assertThat(Json.text(account, "metadata", "creationTimestamp"))
                .isEqualTo(Clock.fixed(now.get(), ZoneOffset.UTC).instant().toString());
    }

    @Test
    void theTokenOfATokenSecretIsValidOnlyWhileTheSecretHoldsIt() {
        var secrets = "/api/v1/namespaces/default/secrets";
        cluster.post(
                secrets,
                """
                {"metadata": {"name": "t", "annotations": {"kubernetes.io/service-account.name": "default"}},
                 "type": "kubernetes.io/service-account-token"}\
                """);
        var request =
                "\"expirationSeconds\":4294967296,\"boundObjectRef\":{\"kind\":\"Secret\",\"name\":\"t\"}";
        var stored = token(request);
        var secret = cluster.get(secrets + "/t");
        secret.putObject("stringData").put("token", stored);
        cluster.put(secrets + "/t", secret);

        assertThat(userOf(stored)).isEqualTo("system:serviceaccount:default:default");
        assertThatThrownBy(() -> userOf(token(request))).hasMessageContaining("does not match");

        var tracking =
                cluster.get(
                        "/api/v1/namespaces/kube-system/configmaps/kube-apiserver-legacy-service-account-token-tracking");
        var used = cluster.get(secrets + "/t");
        assertThat(
                        used.at("/metadata/labels")
                                .path("kubernetes.io/legacy-token-last-used")
                                .asString())
                .matches("\\d{4}-\\d\\d-\\d\\d")
                .isGreaterThanOrEqualTo(tracking.at("/data/since").asString());
        assertThat(userOf(stored)).isNotEmpty();
        assertThat(cluster.get(secrets + "/t")).as("one write a day").isEqualTo(used);

        cluster.merge(
                secrets + "/t",
                "{\"metadata\": {\"labels\": {\"kubernetes.io/legacy-token-invalid-since\":"
                        + " \"2020-01-01\"}}}");
        cluster.get(secrets); // brings the cache up to date
        assertThatThrownBy(() -> userOf(stored)).hasMessageContaining("has been marked invalid");
    }
}
