package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.NodeStream;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Verifies that acknowledged writes take effect immediately, even while caches lag. */
class StaleCacheTest {

    private static final String SPACE = "/api/v1/namespaces/default";

    private final DelayedWatchStore store =
            new DelayedWatchStore(new InMemoryKeyValueStore(Clock.systemUTC()));
    private final TestServer cluster = new TestServer(Clock.systemUTC(), store);

    @BeforeEach
    void fill() {
        cluster.post(SPACE + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
        cluster.post("/api/v1/nodes", "{\"metadata\":{\"name\":\"n1\"}}");
        cluster.post(
                SPACE + "/configmaps", "{\"metadata\":{\"name\":\"c\"},\"data\":{\"k\":\"1\"}}");
        for (String seen :
                List.of(SPACE + "/serviceaccounts", "/api/v1/nodes", SPACE + "/configmaps")) {
            assertThat(cluster.get(seen).path("items")).as("what the cache has seen").hasSize(1);
        }
        store.hold();
    }

    @AfterEach
    void close() {
        store.release();
        cluster.close();
    }

    @Test
    void reachesANodeThatHasJustReportedItsAddress() {
        cluster.merge(
                "/api/v1/nodes/n1/status",
                "{\"status\":{\"addresses\":[{\"type\":\"InternalIP\",\"address\":\"192.0.2.7\"}]}}");
        cluster.post(
                SPACE + "/pods",
                "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"nodeName\":\"n1\",\"containers\":[{\"name\":\"app\",\"image\":\"busybox:1.36\"}]}}");
        var log = (NodeStream) cluster.send(call("GET", SPACE + "/pods/p/log", ""));
        assertThat(log.host()).isEqualTo("192.0.2.7");
    }

    /** A Helm chart installs its CRDs together, and its objects as soon as the CRDs are served. */
    @Test
    @Timeout(120)
    void aCrdStaysServedWhileOthersAreCreated() throws InterruptedException {
        store.release();
        store.slowDown(Duration.ofMillis(100));
        var groups = List.of("a.example.com", "b.example.com", "c.example.com", "d.example.com");
        groups.forEach(this::createCrd);
        var served = new HashSet<String>();
        while (!served.containsAll(groups)) {
            var now = cluster.get("/apis").path("groups").findValuesAsString("name");
            assertThat(now).containsAll(served);
            served.addAll(now);
            Thread.sleep(2);
        }
    }

    private void createCrd(String group) {
        cluster.post(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                """
                {"metadata":{"name":"things.%1$s"},"spec":{"group":"%1$s","scope":"Cluster",
                "names":{"plural":"things","kind":"Thing"},"versions":[{"name":"v1","served":true,
                "storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}
                """
                        .formatted(group));
    }

    @Test
    void aValueIsChangedBack() {
        cluster.merge(SPACE + "/configmaps/c", "{\"data\":{\"k\":\"2\"}}");
        cluster.merge(SPACE + "/configmaps/c", "{\"data\":{\"k\":\"1\"}}");
        assertThat(Json.text(cluster.get(SPACE + "/configmaps/c"), "data", "k")).isEqualTo("1");
    }

    @Test
    void aDryRunStartsFromTheNewestState() {
        cluster.merge(SPACE + "/configmaps/c", "{\"data\":{\"k\":\"2\"}}");
        var tried = cluster.merge(SPACE + "/configmaps/c?dryRun=All", "{\"data\":{\"l\":\"3\"}}");
        assertThat(Json.text(tried, "data", "k")).isEqualTo("2");
    }

    @Test
    void aRecreatedServiceAccountHasValidTokens() {
        cluster.delete(SPACE + "/serviceaccounts/default");
        cluster.post(SPACE + "/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
        var response = cluster.post(SPACE + "/serviceaccounts/default/token", "{\"spec\":{}}");
        String token = Json.text(response, "status", "token");
        assertThat(cluster.server.tokens().authenticate(token, List.of())).isNotNull();
    }

    @Test
    void aPermissionAppliesFromItsGrantUntilItsRevocation() {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles";
        assertThat(annReadsMaps()).isFalse();
        cluster.post(
                rbac,
                "{\"metadata\":{\"name\":\"r\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"configmaps\"],\"verbs\":[\"get\"]}]}");
        cluster.post(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings",
                "{\"metadata\":{\"name\":\"b\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"Role\",\"name\":\"r\"},\"subjects\":[{\"kind\":\"User\",\"name\":\"ann\"}]}");
        releaseSoon();
        assertThat(annReadsMaps()).isTrue();
        store.hold();
        cluster.delete(rbac + "/r");
        releaseSoon();
        assertThat(annReadsMaps()).isFalse();
    }

    private boolean annReadsMaps() {
        var review =
                cluster.post(
                        "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                        "{\"spec\":{\"user\":\"ann\",\"resourceAttributes\":{\"namespace\":\"default\",\"verb\":\"get\",\"resource\":\"configmaps\"}}}");
        return Json.at(review, "status", "allowed").asBoolean();
    }

    /** Releases the watches after a delay, by which time the next request has arrived. */
    private void releaseSoon() {
        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(store::release);
    }

    @Test
    void aJustDeletedNamespaceRejectsNewObjects() {
        store.release();
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"ending\"}}");
        cluster.get("/api/v1/namespaces");
        store.hold();
        cluster.delete("/api/v1/namespaces/ending");
        String map = "{\"metadata\":{\"name\":\"c\"}}";
        var rejection = cluster.failure(call("POST", "/api/v1/namespaces/ending/configmaps", map));
        assertThat(rejection).hasMessageContaining("because it is being terminated");
    }

    @Test
    void aRecreatedNamespaceAcceptsNewObjects() {
        store.release();
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"again\"}}");
        cluster.delete("/api/v1/namespaces/again");
        assertThat(
                        cluster.get("/api/v1/namespaces/again")
                                .path("metadata")
                                .has("deletionTimestamp"))
                .isTrue();
        cluster.get("/api/v1/namespaces");
        store.hold();
        var finalized = cluster.get("/api/v1/namespaces/again");
        finalized.putObject("spec").putArray("finalizers");
        cluster.put("/api/v1/namespaces/again/finalize", finalized);
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"again\"}}");
        var created =
                cluster.post(
                        "/api/v1/namespaces/again/configmaps", "{\"metadata\":{\"name\":\"c\"}}");
        assertThat(Json.text(created, "metadata", "namespace")).isEqualTo("again");
    }

    @Test
    void aRecreatedBootstrapTokenIsAccepted() {
        store.release();
        String secrets = "/api/v1/namespaces/kube-system/secrets";
        String secret =
                """
                {"metadata":{"name":"bootstrap-token-abcdef"},"type":"bootstrap.kubernetes.io/token",
                 "stringData":{"token-id":"abcdef","token-secret":"%s","usage-bootstrap-authentication":"true"}}
                """;
        cluster.post(secrets, secret.formatted("0123456789abcdef"));
        cluster.get(secrets);
        store.hold();
        cluster.delete(secrets + "/bootstrap-token-abcdef");
        cluster.post(secrets, secret.formatted("fedcba9876543210"));
        assertThat(cluster.server.tokens().authenticate("abcdef.fedcba9876543210", List.of()))
                .isNotNull();
    }

    @Test
    void aFailedWriteReleasesItsQuota() {
        store.release();
        String quotas = SPACE + "/resourcequotas";
        cluster.post(
                quotas, "{\"metadata\":{\"name\":\"q\"},\"spec\":{\"hard\":{\"secrets\":\"3\"}}}");
        cluster.merge(
                quotas + "/q/status",
                "{\"status\":{\"hard\":{\"secrets\":\"3\"},\"used\":{\"secrets\":\"0\"}}}");
        cluster.get(quotas);
        store.hold();
        String secret = "{\"metadata\":{\"name\":\"s\"}}";
        cluster.post(SPACE + "/secrets", secret);
        assertThat(cluster.failure(call("POST", SPACE + "/secrets", secret)).code()).isEqualTo(409);
        assertThat(Json.text(cluster.get(quotas + "/q"), "status", "used", "secrets"))
                .isEqualTo("1");
    }

    @Test
    void aNewServiceCidrIsUsableImmediately() {
        cluster.post(
                "/apis/networking.k8s.io/v1/servicecidrs",
                "{\"metadata\":{\"name\":\"more\"},\"spec\":{\"cidrs\":[\"172.20.0.0/24\"]}}");
        releaseSoon();
        var created =
                cluster.post(
                        SPACE + "/services",
                        "{\"metadata\":{\"name\":\"s\"},\"spec\":{\"clusterIP\":\"172.20.0.5\",\"ports\":[{\"port\":80}]}}");
        assertThat(Json.text(created, "spec", "clusterIP")).isEqualTo("172.20.0.5");
    }

    /** The range of the cluster ends, so that Services have two addresses. */
    @Test
    void theOnlyFreeAddressIsFoundImmediately() {
        store.release();
        String ranges = "/apis/networking.k8s.io/v1/servicecidrs";
        cluster.merge(
                ranges + "/kubernetes", "{\"metadata\":{\"finalizers\":[\"example.com/kept\"]}}");
        cluster.delete(ranges + "/kubernetes");
        cluster.post(
                ranges,
                "{\"metadata\":{\"name\":\"small\"},\"spec\":{\"cidrs\":[\"172.20.0.0/30\"]}}");
        cluster.get(ranges);
        String service = "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"ports\":[{\"port\":80}]}}";
        cluster.post(SPACE + "/services", service.formatted("a"));
        var gone = cluster.post(SPACE + "/services", service.formatted("b"));
        cluster.get("/apis/networking.k8s.io/v1/ipaddresses");
        store.hold();
        cluster.delete(SPACE + "/services/b");
        releaseSoon();
        assertThat(cluster.post(SPACE + "/services", service.formatted("c")).path("spec"))
                .contains(Json.at(gone, "spec", "clusterIP"));
    }
}
