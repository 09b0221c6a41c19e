package dev.kaptan.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.event.SkippedObjectReporter;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

class SyncErrorsTest {

    private static final String MAP =
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata: {size: '%s'}";

    @Test
    void aBugInASyncReachesOnlyItsObject() throws Exception {
        try (var cluster = new SimulatedCluster(Instant.EPOCH, SyncErrorsTest::parsingSizes)) {
            cluster.apply(MAP.formatted("bad", "large"));
            cluster.apply(MAP.formatted("good", "1"));

            assertThat(awaitEvents(cluster, SkippedObjectReporter.SKIPPED))
                    .allSatisfy(event -> {
                        assertThat(event.getInvolvedObject().getName()).isEqualTo("bad");
                        assertThat(event.getMessage()).contains("NumberFormatException");
                    });

            cluster.client.resource(MAP.formatted("bad", "2")).inNamespace("default").update();

            assertThat(awaitEvents(cluster, SkippedObjectReporter.HANDLED)).hasSize(1);
        }
    }

    private static List<Event> awaitEvents(SimulatedCluster cluster, String reason) {
        var events = cluster.client.v1().events().inAnyNamespace().withField("reason", reason);
        return cluster.eventually(
                reason, () -> events.list().getItems(), found -> !found.isEmpty());
    }

    private static ControlLoop parsingSizes(ManagerContext context) {
        var maps = context.informers().of(ConfigMap.class);
        var controller =
                context.controller(
                        "sizes",
                        1,
                        ConfigMap.class,
                        key -> {
                            Integer.parseInt(
                                    maps.store().get(key).getData().getOrDefault("size", "0"));
                            return ReconcileResult.done();
                        });
        maps.handle(InformerEventHandler.onAny(map -> controller.queue().add(ObjectKey.of(map))));
        return new ControlLoop() {
            @Override
            public void start() {
                controller.start();
            }

            @Override
            public void close() {
                controller.close();
            }
        };
    }
}
