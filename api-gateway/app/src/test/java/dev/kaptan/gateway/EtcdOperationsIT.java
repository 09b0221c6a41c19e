package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.testing.Polling;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Does to a real etcd what its operators do, under a running gateway. */
@Tag("nightly")
@Timeout(600)
class EtcdOperationsIT {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    @TempDir private Path folder;
    private EtcdCluster etcd;
    private EtcdStore store;
    private TestGateway gateway;
    private HttpClient client;

    private void start(int members) throws IOException {
        etcd = new EtcdCluster(folder, members);
        store = new EtcdStore(etcd.endpoints(), Clock.systemUTC(), meters);
        gateway = TestGateway.on(store, folder);
        client = gateway.admin();
    }

    @AfterEach
    void stop() {
        try (var _ = etcd;
                var _ = store;
                var _ = gateway) {
            client.shutdownNow();
        }
    }

    private HttpResponse<String> send(String method, String path, String type, String body)
            throws Exception {
        return client.send(
                gateway.request(path)
                        .header("Content-Type", type)
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String name, String data) throws Exception {
        return send(
                "POST",
                MAPS,
                "application/json",
                "{\"metadata\": {\"name\": \"%s\"}, \"data\": {%s}}".formatted(name, data));
    }

    /** Repeats the request, as clients do after a timeout. */
    private void create(String name) {
        Polling.await(name)
                .until(() -> post(name, "").statusCode(), status -> status == 201 || status == 409);
    }

    /** Returns the events from now on. */
    private Iterator<String> watch() throws Exception {
        return client.send(
                        gateway.request(
                                        MAPS
                                                + "?watch=true&resourceVersion="
                                                + store.currentRevision())
                                .build(),
                        BodyHandlers.ofLines())
                .body()
                .iterator();
    }

    private void assertServes(String name, Iterator<String> watch) throws Exception {
        create(name);
        assertThat(watch.next()).contains("ADDED", name);
        Polling.await("a list")
                .untilAsserted(() -> assertThat(gateway.get(client, MAPS).body()).contains(name));
    }

    @Test
    void aWatchOutlivesALostLeaderADefragmentationAndAReplacedMember() throws Exception {
        start(3);
        var watch = watch();

        var leader =
                etcd.members().stream()
                        .filter(each -> each.status("Leader") == each.status("MemberID"))
                        .findFirst()
                        .orElseThrow();
        leader.kill();
        assertServes("without-leader", watch);
        leader.start("existing");

        etcd.members().forEach(each -> each.ctl("defrag"));
        assertServes("defragmented", watch);

        for (int i = 0; i < 2; i++) { // the gateway is connected to one of them
            etcd.members().get(i).replace(etcd.members().getLast());
            assertServes("replaced-" + i, watch);
            etcd.awaitHealth();
        }
    }

    @Test
    void aFullQuotaStopsOnlyWritesUntilTheOperatorHasMadeRoom() throws Exception {
        start(1);
        create("large");
        var patch = "{\"data\": {\"a\": \"%s\"}}";
        var refusal =
                Polling.await("a full quota")
                        .until(
                                () ->
                                        send(
                                                "PATCH",
                                                MAPS + "/large",
                                                "application/merge-patch+json",
                                                patch.formatted(
                                                        System.nanoTime() + "x".repeat(500_000))),
                                response -> response.statusCode() != 200);
        assertThat(refusal.body()).contains("database space exceeded");
        assertThat(meters.get("apiserver.storage.size").gauge().value())
                .isGreaterThan(EtcdCluster.QUOTA_BYTES / 2.0);
        assertThat(gateway.get(client, MAPS).body()).contains("large");
        var watch = watch();

        var member = etcd.members().getFirst();
        member.ctl("compact", "--physical", "" + member.status("Revision"));
        member.ctl("defrag");
        member.ctl("alarm", "disarm");

        assertServes("recovered", watch);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreFromASnapshotEndsWatchesAndListsForgetTheLostWrites(boolean raiseRevision)
            throws Exception {
        start(1);
        create("kept");
        var snapshot = folder.resolve("snapshot.db");
        var member = etcd.members().getFirst();
        member.ctl("snapshot", "save", snapshot.toString());
        var watch = watch();
        assertServes("vanished", watch);

        member.restore(
                snapshot,
                raiseRevision
                        ? new String[] {"--bump-revision=1000000", "--mark-compacted"}
                        : new String[0]);

        assertThat(watch.next()).contains("ERROR", "\"code\":410");
        create("new");
        assertThat(gateway.get(client, MAPS).body())
                .contains("kept", "\"new\"")
                .doesNotContain("vanished");
    }

    /** The keys fit into etcd's 1.5 MiB once, but not again in managedFields. */
    @Test
    void managedFieldsGiveWayToAnObjectThatIsOtherwiseTooLarge() throws Exception {
        start(1);
        var data =
                IntStream.range(0, 4_000)
                        .mapToObj(i -> "\"%s%d\": \"\"".formatted("k".repeat(220), i))
                        .collect(Collectors.joining(","));

        var created = post("many-keys", data);
        var applied =
                send(
                        "PATCH",
                        MAPS + "/applied?fieldManager=test",
                        "application/apply-patch+yaml",
                        "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"applied\"}, \"data\": {%s}}"
                                .formatted(data));

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(created.body().contains("managedFields")).isFalse();
        assertThat(applied.body()).contains("request is too large");
    }
}
