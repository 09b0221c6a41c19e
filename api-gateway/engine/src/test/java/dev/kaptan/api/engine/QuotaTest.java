package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Tests ResourceQuotas and LimitRanges on servers that share a store. */
class QuotaTest {
    private static final String ROOT = "/api/v1/namespaces/default/";
    private static final String MAPS = ROOT + "configmaps";
    private static final String QUOTAS = ROOT + "resourcequotas";

    private final Clock clock = Clock.fixed(Instant.now(), ZoneOffset.UTC);
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(clock);
    private final TestServer one = new TestServer(clock, store);
    private final TestServer two = new TestServer(clock, store);

    @BeforeEach
    void admitPods() {
        one.post(ROOT + "serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
    }

    @AfterEach
    void stop() {
        two.close();
        one.close();
    }

    private void quota(String name, String hard, String used) {
        one.post(
                QUOTAS,
                "{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"hard\":{%s}}}".formatted(name, hard));
        one.merge(
                QUOTAS + "/" + name + "/status",
                "{\"status\":{\"hard\":{%s},\"used\":{%s}}}".formatted(hard, used));
        one.get(QUOTAS);
        two.get(QUOTAS);
    }

    private String used(String quota, String resource) {
        return Json.text(one.get(QUOTAS + "/" + quota), "status", "used", resource);
    }

    private static String map(String name) {
        return "{\"metadata\":{\"name\":\"%s\"}}".formatted(name);
    }

    @Test
    void writersOnTwoGatewaysNeverExceedAQuotaAndUseAllOfIt() throws Exception {
        quota("q", "\"configmaps\":\"25\"", "\"configmaps\":\"0\"");
        var writes = new ArrayList<Callable<Boolean>>();
        for (int i = 0; i < 100; i++) {
            TestServer server = i % 2 == 0 ? one : two;
            String body = map("m" + i);
            writes.add(() -> succeeds(server, call("POST", MAPS, body)));
        }
        int written = 0;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var write : threads.invokeAll(writes)) {
                written += write.get() ? 1 : 0;
            }
        }
        assertThat(written).isEqualTo(25);
        assertThat(one.get(MAPS).path("items")).hasSize(25);
        assertThat(used("q", "configmaps")).isEqualTo("25");
    }

    private static boolean succeeds(TestServer server, TestServer.Call call) {
        try {
            server.send(call);
            return true;
        } catch (ApiException rejection) {
            assertThat(rejection).hasMessageContaining("exceeded quota: q");
            return false;
        }
    }

    @Test
    void aFailedOrDryRunWriteIsNotCharged() {
        quota("q", "\"configmaps\":\"2\"", "\"configmaps\":\"0\"");
        one.post(MAPS, map("taken"));
        assertThat(one.failure(call("POST", MAPS, map("taken"))).reason())
                .isEqualTo("AlreadyExists");
        one.post(MAPS + "?dryRun=All", map("rehearsed"));
        assertThat(used("q", "configmaps")).isEqualTo("1");
        one.post(MAPS, map("last"));
        assertThat(one.failure(call("POST", MAPS + "?dryRun=All", map("more"))).code())
                .isEqualTo(403);
    }

    @Test
    void aRejectionByOneQuotaChargesNoOther() {
        quota("a", "\"configmaps\":\"5\"", "\"configmaps\":\"0\"");
        quota("b", "\"count/configmaps\":\"0\"", "\"count/configmaps\":\"0\"");
        assertThat(one.failure(call("POST", MAPS, map("m"))))
                .hasMessageContaining("exceeded quota: b");
        assertThat(used("a", "configmaps")).isEqualTo("0");
    }

    @Test
    void objectsOfAnyGroupAreCounted() {
        quota(
                "q",
                "\"count/leases.coordination.k8s.io\":\"1\"",
                "\"count/leases.coordination.k8s.io\":\"0\"");
        String leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
        one.post(leases, "{\"metadata\":{\"name\":\"a\"}}");
        assertThat(one.failure(call("POST", leases, "{\"metadata\":{\"name\":\"b\"}}")))
                .hasMessageContaining(
                        "leases.coordination.k8s.io \"b\" is forbidden: exceeded quota: q,"
                                + " requested: count/leases.coordination.k8s.io=1");
    }

    @Test
    void limitRangeDefaultsApplyBeforeTheQuotaCheck() {
        quota("q", "\"requests.cpu\":\"1\"", "\"requests.cpu\":\"0\"");
        String pod =
                "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}";
        assertThat(one.failure(call("POST", ROOT + "pods", pod)))
                .hasMessageContaining("failed quota: q: must specify requests.cpu for: c");
        one.post(
                ROOT + "limitranges",
                "{\"metadata\":{\"name\":\"r\"},\"spec\":{\"limits\":[{\"type\":\"Container\",\"defaultRequest\":{\"cpu\":\"300m\"},\"max\":{\"cpu\":\"600m\"}}]}}");
        one.get(ROOT + "limitranges");
        var created = one.post(ROOT + "pods", pod);
        assertThat(Json.text(created, "metadata", "annotations", "kubernetes.io/limit-ranger"))
                .isEqualTo(
                        "LimitRanger plugin set: cpu request for container c; cpu limit for"
                                + " container c");
        assertThat(Json.text(created, "status", "qosClass")).isEqualTo("Burstable");
        assertThat(used("q", "requests.cpu")).isEqualTo("300m");
        String greedy =
                pod.replace("\"p\"", "\"greedy\"")
                        .replace(
                                "\"image\":\"i\"",
                                "\"image\":\"i\",\"resources\":{\"limits\":{\"cpu\":\"700m\"}}");
        assertThat(one.failure(call("POST", ROOT + "pods", greedy)).status().message())
                .isEqualTo(
                        "pods \"greedy\" is forbidden: maximum cpu usage per Container is 600m,"
                                + " but limit is 700m");
    }

    @Test
    void namespacesWithoutQuotasCostNoRequestToTheStore() {
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            one.post(MAPS, map("m" + i));
            revisions.add(store.currentRevision());
        }
        assertThat(revisions.get(2) - revisions.get(1)).isEqualTo(1);
    }
}
