package dev.kaptan.controller.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.simulation.SimulatedCluster;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Set;

class GarbageCollectorClientTest {

    @Test
    void anOwnerWithAnImpossibleNameIsAbsent() throws Exception {
        var resources = new OwnerKindMapper();
        resources.put(new ApiResource("v1", "configmaps", "ConfigMap", true, Set.of("get")));
        try (var cluster = new SimulatedCluster(Instant.parse("2026-01-01T12:00:00Z"))) {
            var objects = new GarbageCollectorClient(new DynamicClient(cluster.client), resources);
            for (var name : List.of("a b", "a?b", "a#b", "ä")) {
                var owner = new ObjectIdentity("v1", "ConfigMap", "default", name, "uid");
                assertThat(objects.get(owner)).as(name).isNull();
            }
        }
    }

    @Test
    void cachesAnAbsentOwnerButStillFindsOthersWithItsName() throws Exception {
        var resources = new OwnerKindMapper();
        resources.put(new ApiResource("v1", "configmaps", "ConfigMap", true, Set.of("get")));
        try (var cluster = new SimulatedCluster(Instant.parse("2026-01-01T12:00:00Z"))) {
            var objects = new GarbageCollectorClient(new DynamicClient(cluster.client), resources);
            var gone = new ObjectIdentity("v1", "ConfigMap", "default", "owner", "uid");
            long before = cluster.requests();
            for (int i = 0; i < 100; i++) {
                assertThat(objects.get(gone)).isNull();
            }
            assertThat(cluster.requests() - before).isOne();

            cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: owner}");
            var created =
                    cluster.client.configMaps().inNamespace("default").withName("owner").get();
            var uid = created.getMetadata().getUid();
            assertThat(objects.get(new ObjectIdentity("v1", "ConfigMap", "other", "owner", uid)))
                    .isNull();
            assertThat(objects.get(new ObjectIdentity("v1", "ConfigMap", "default", "owner", uid)))
                    .isNotNull();
        }
    }
}
