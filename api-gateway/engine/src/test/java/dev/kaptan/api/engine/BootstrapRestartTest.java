package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;

import org.junit.jupiter.api.Test;

import java.time.Clock;

class BootstrapRestartTest {

    @Test
    void aRestartAddsTheRulesThatARoleOfAnEarlierVersionLacks() {
        var role = "/apis/rbac.authorization.k8s.io/v1/clusterroles/system:aggregate-to-view";
        var store = new InMemoryKeyValueStore(Clock.systemUTC());
        var earlier = new TestServer(Clock.systemUTC(), store);
        var current = earlier.get(role);
        var old = current.deepCopy();
        old.withArray("rules")
                .removeIf(rule -> rule.toString().matches(".*(events.k8s.io|extensions).*"));
        assertThat(earlier.put(role, old).path("rules")).hasSize(current.path("rules").size() - 2);
        earlier.server.close();

        try (var restarted = new TestServer(Clock.systemUTC(), store)) {
            assertThat(restarted.get(role).path("rules"))
                    .containsExactlyInAnyOrderElementsOf(current.path("rules"));
        }
    }

    @Test
    void aRestartRewritesNoBootstrapObject() {
        var store = new InMemoryKeyValueStore(Clock.systemUTC());
        new TestServer(Clock.systemUTC(), store).server.close();
        long revision = store.currentRevision();

        try (var restarted = new TestServer(Clock.systemUTC(), store)) {
            assertThat(restarted.store.list("/", null, 0, 0).entries())
                    .isNotEmpty()
                    .filteredOn(entry -> entry.modRevision() > revision)
                    .extracting(KeyValueStore.Entry::key)
                    .isEmpty();
        }
    }
}
