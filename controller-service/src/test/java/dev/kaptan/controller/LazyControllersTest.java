package dev.kaptan.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.loop.LazyControlLoops;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.replicas.ReplicaController;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.plugin.controller.ControlLoop;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

class LazyControllersTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String CONTROLLER =
            """
            apiVersion: v1
            kind: ReplicationController
            metadata: {name: %1$s}
            spec:
              template:
                metadata: {labels: {app: %1$s}}
                spec: {containers: [{name: c, image: busybox}]}
            """;

    @Test
    void aControllerIsCreatedOnceAndOnlyForItsFirstObject() throws Exception {
        var created = new AtomicInteger();
        try (var cluster = new SimulatedCluster(NOW, context -> counting(context, created))) {
            assertThat(created).hasValue(0);

            cluster.apply(CONTROLLER.formatted("first"));
            cluster.apply(CONTROLLER.formatted("second"));

            cluster.awaitActive(2);
            assertThat(created).hasValue(1);
        }
    }

    private static ControlLoop counting(ManagerContext context, AtomicInteger created) {
        var loops = new LazyControlLoops(context);
        loops.add(
                ReplicationController.class,
                List.of(Pod.class),
                () -> {
                    created.incrementAndGet();
                    return ReplicaController.ofReplicationControllers(context);
                });
        return loops;
    }

    /** Otherwise the controller would start on a cache that is still empty. */
    @ParameterizedTest
    @FieldSource("dev.kaptan.controller.AllControllersFactory#LAZY")
    void everyInformerOfAControllerIsDeclared(AllControllersFactory.LazyEntry entry)
            throws Exception {
        new SimulatedCluster(
                        NOW,
                        context -> {
                            var informers = context.informers();
                            informers.of(entry.kind());
                            entry.others().forEach(informers::of);
                            var declared = informers.unsynced();

                            var loop = entry.create().apply(context);

                            assertThat(informers.unsynced()).isEqualTo(declared);
                            return loop;
                        })
                .close();
    }
}
