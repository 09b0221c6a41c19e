package dev.kaptan.exploration.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.state.Variation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class WriteFaultInjectorTest {

    /**
     * An operator may copy any field that it sees, as the Deployment controller does with
     * annotations.
     */
    @Test
    void aConflictChangesNothingButTheResourceVersion() throws InterruptedException {
        try (var cluster =
                new TestCluster(
                        clock -> InMemoryServerSettings.of(clock, 6443, true),
                        KaptanCluster.builder())) {
            var fault =
                    FaultType.CONFLICT.at(
                            new OperatorWrite(List.of("update", "configmaps", "ada"), 1));

            var injector = new WriteFaultInjector(cluster, Variation.NONE, null, fault);
            var client =
                    cluster.client(
                            new Caller(
                                    Caller.OPERATOR,
                                    Caller.Role.CLIENT,
                                    InMemoryApiServer.ADMINISTRATOR,
                                    injector));
            var maps = client.configMaps().inNamespace("default");
            var created =
                    maps.resource(
                                    new ConfigMapBuilder()
                                            .withNewMetadata()
                                            .withName("ada")
                                            .endMetadata()
                                            .build())
                            .create();
            var updates = new LinkedBlockingQueue<ConfigMap>();
            injector.arm(0);

            try (var informer = maps.withName("ada").inform(recordingUpdates(updates))) {
                assertThatThrownBy(() -> maps.resource(created).update())
                        .hasMessageContaining("has been modified");

                assertThat(updates.poll(30, TimeUnit.SECONDS))
                        .isNotEqualTo(created)
                        .usingRecursiveComparison()
                        .ignoringFields("metadata.resourceVersion")
                        .isEqualTo(created);
            }
        }
    }

    private static ResourceEventHandler<ConfigMap> recordingUpdates(Queue<ConfigMap> updates) {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(ConfigMap added) {}

            @Override
            public void onUpdate(ConfigMap before, ConfigMap after) {
                updates.add(after);
            }

            @Override
            public void onDelete(ConfigMap deleted, boolean finalStateUnknown) {}
        };
    }
}
