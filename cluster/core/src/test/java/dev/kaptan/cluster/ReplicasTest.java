package dev.kaptan.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.encryption.SecretKeyRing;
import dev.kaptan.cluster.memory.PersistentStore;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.PolicyRule;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Two clusters on one store. The starter's {@code ReplicasIT} has a database and its faults. */
class ReplicasTest {

    @AutoClose
    private final InMemoryKeyValueStore shared = new InMemoryKeyValueStore(Clock.systemUTC());

    private final List<String> terms = new CopyOnWriteArrayList<>();

    private ClusterBuilder replica(String name) {
        var store =
                new ForwardingKeyValueStore(shared) {
                    @Override
                    public void close() {}
                };
        return KaptanCluster.builder()
                .store(
                        new PersistentStore(
                                meters -> store, new SecretKeyRing(List.of(), false), true))
                .enableOnly()
                .controller(
                        new ControllerPlugin() {
                            @Override
                            public String name() {
                                return "recorder";
                            }

                            @Override
                            public List<PolicyRule> rules() {
                                return List.of();
                            }

                            @Override
                            public ControlLoop create(ControllerContext context) {
                                terms.add(name);
                                return context.controllerFor(
                                        ConfigMap.class, key -> ReconcileResult.done());
                            }
                        });
    }

    @Test
    void onlyTheLeaderRunsControllersAndAStandbyTakesOver() {
        try (var first = replica("first").start();
                var second = replica("second").start()) {
            Polling.await("the first term").until(() -> !terms.isEmpty());
            assertThat(second.unready()).isEmpty();
            assertThat(terms).containsExactly("first");

            first.close();

            Polling.await("the second term")
                    .untilAsserted(() -> assertThat(terms).containsExactly("first", "second"));
        }
    }

    @Test
    void aPluginThatRejectsTheLeaseStopsTheStart() {
        var builder =
                replica("only")
                        .admission(request -> {
                            if (request.isFor("coordination.k8s.io", "leases")) {
                                throw request.forbidden("it has no owner");
                            }
                        });

        assertThatThrownBy(builder::start)
                .hasMessageContainingAll("leader-election", "it has no owner");
    }
}
