package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.gateway.etcd.EtcdProcess;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.testing.Polling;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;

@EnabledIf(
        value = "dev.kaptan.gateway.etcd.EtcdProcess#version35Installed",
        disabledReason = "tools/install-test-tools installs etcd 3.5")
class RestoredStoreIT {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final int LOST_WRITES = 100;

    @TempDir Path folder;

    /** Writes like another gateway, so that this one learns of it only from its watch. */
    private static long create(KeyValueStore store, String name) {
        var json =
                """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"default"}}
                """
                        .formatted(name);
        var outcome =
                store.put(
                        "/registry/configmaps/default/" + name,
                        json.getBytes(StandardCharsets.UTF_8),
                        0);
        return ((KeyValueStore.WriteOutcome.Done) outcome).revision();
    }

    /** The restored store runs at another port until it has passed the gateway's revision. */
    @Test
    @Timeout(120)
    void aRestoredStoreThatHasOvertakenTheLostWritesIsNoticedToo() throws Exception {
        var data = folder.resolve("data");
        var copy = folder.resolve("copy");
        try (var etcd = EtcdProcess.ofVersion35(data);
                var store =
                        new EtcdStore(
                                etcd.endpoints(), Clock.systemUTC(), new SimpleMeterRegistry());
                var gateway = TestGateway.on(store, folder);
                var client = gateway.admin()) {
            etcd.kill();
            FileSystemUtils.copyRecursively(data, copy);
            etcd.restart();
            Polling.await("the store").ignoreExceptions().untilAsserted(store::currentRevision);
            store.putExpiring("/leased/lost", new byte[1], 0, 3600);
            create(store, "lost");
            assertThat(gateway.get(client, MAPS).body()).contains("lost");
            etcd.kill();

            try (var restored = EtcdProcess.ofVersion35(copy);
                    var other =
                            new EtcdStore(
                                    restored.endpoints(),
                                    Clock.systemUTC(),
                                    new SimpleMeterRegistry())) {
                for (int i = 0; i < LOST_WRITES; i++) {
                    create(other, "new-" + i);
                }
            }
            FileSystemUtils.deleteRecursively(data);
            FileSystemUtils.copyRecursively(copy, data);
            etcd.restart();

            Polling.await("a list")
                    .untilAsserted(() ->
                            assertThat(gateway.get(client, MAPS).body())
                                    .contains("new-0")
                                    .doesNotContain("\"lost\""));
            assertThat(store.putExpiring("/leased/new", new byte[1], 0, 3600))
                    .as("the shared lease is lost too")
                    .isInstanceOf(KeyValueStore.WriteOutcome.Done.class);
        }
    }

    @Test
    @Timeout(120)
    void aStoreThatReturnsFromAnOlderCopyMakesClientsListAgain() throws Exception {
        var data = folder.resolve("data");
        var copy = folder.resolve("copy");
        try (var etcd = EtcdProcess.ofVersion35(data);
                var store =
                        new EtcdStore(
                                etcd.endpoints(), Clock.systemUTC(), new SimpleMeterRegistry());
                var gateway = TestGateway.on(store, folder);
                var client = gateway.admin()) {
            create(store, "kept");
            etcd.kill();
            FileSystemUtils.copyRecursively(data, copy);
            etcd.restart();
            Polling.await("the store").ignoreExceptions().untilAsserted(store::currentRevision);
            long lost = 0;
            for (int i = 0; i < LOST_WRITES; i++) {
                lost = create(store, "lost-" + i);
            }
            assertThat(gateway.get(client, MAPS).body()).contains("kept", "lost-0");
            var resume = MAPS + "?watch=true&resourceVersion=" + lost;
            var watch = client.send(gateway.request(resume).build(), BodyHandlers.ofLines());

            etcd.kill();
            FileSystemUtils.deleteRecursively(data);
            FileSystemUtils.copyRecursively(copy, data);
            etcd.restart();

            assertThat(watch.body()).singleElement().asString().contains("ERROR", "\"code\":410");
            assertThat(gateway.get(client, MAPS + "?resourceVersion=0").body())
                    .contains("kept")
                    .doesNotContain("lost-");
            assertThat(gateway.get(client, resume).body()).contains("\"code\":410");
            var again =
                    gateway.request(MAPS)
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString("{\"metadata\":{\"name\":\"lost-0\"}}"));
            assertThat(client.send(again.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(201);
            assertThat(gateway.get(client, MAPS).body())
                    .contains("lost-0")
                    .doesNotContain("lost-1");
        }
    }
}
