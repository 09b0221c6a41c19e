package dev.kaptan.controller.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * Tests the slices of Services with a selector and of user-managed Endpoints, against the real API
 * server.
 */
class ManagedEndpointSlicesTest {

    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        EndpointSliceController::new,
                        EndpointSliceMirroringController::new);
        cluster.apply(
                """
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {selector: {app: web}, ports: [{port: 80}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: manual}
                spec: {ports: [{port: 80}]}
                ---
                apiVersion: v1
                kind: Endpoints
                metadata: {name: manual}
                subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 8080}]}]
                """);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private EndpointSlice awaitSlice(String service, String manager) {
        return cluster.eventually(
                        service + " has a slice",
                        () ->
                                cluster.client
                                        .discovery()
                                        .v1()
                                        .endpointSlices()
                                        .inNamespace("default")
                                        .withLabel(EndpointSliceFactory.SERVICE_NAME, service)
                                        .withLabel(EndpointSliceFactory.MANAGED_BY, manager)
                                        .list()
                                        .getItems(),
                        slices -> slices.size() == 1)
                .getFirst();
    }

    private void relabel(EndpointSlice slice, String label, String value) {
        cluster.client
                .resource(slice)
                .unlock()
                .edit(each -> {
                    each.getMetadata().getLabels().put(label, value);
                    return each;
                });
    }

    /** The server applies defaults; any difference would cause a write on every sync. */
    @Test
    void aMirroredSliceReadFromTheServerNeedsNoWrite() {
        var slice = awaitSlice("manual", EndpointSliceMirroringPlanner.MANAGER);
        var endpoints = cluster.client.endpoints().inNamespace("default").withName("manual").get();
        assertThat(slice.getEndpoints()).hasSize(1);
        assertThat(EndpointSliceMirroringPlanner.plan(endpoints, List.of(slice))).isEmpty();
    }

    @Test
    void aDeletedSliceIsReplaced() {
        for (var label :
                List.of(EndpointSliceFactory.MANAGED_BY, EndpointSliceFactory.SERVICE_NAME)) {
            var created = awaitSlice("web", EndpointSliceFactory.MANAGER);
            var mirrored = awaitSlice("manual", EndpointSliceMirroringPlanner.MANAGER);
            relabel(created, label, "other");
            relabel(mirrored, label, "other");
            assertThat(awaitSlice("web", EndpointSliceFactory.MANAGER).getMetadata().getName())
                    .isNotEqualTo(created.getMetadata().getName());
            assertThat(
                            awaitSlice("manual", EndpointSliceMirroringPlanner.MANAGER)
                                    .getMetadata()
                                    .getName())
                    .isNotEqualTo(mirrored.getMetadata().getName());
        }
    }
}
