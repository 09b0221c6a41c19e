package dev.kaptan.controller.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

class EndpointSliceMirroringPlannerTest {

    private static Endpoints endpoints(List<String> ready, List<String> notReady, int port) {
        var builder =
                new EndpointsBuilder()
                        .withNewMetadata()
                        .withNamespace("space")
                        .withName("manual")
                        .withUid("uid")
                        .withLabels(Map.of("team", "a"))
                        .endMetadata()
                        .addNewSubset()
                        .addNewPort()
                        .withPort(port)
                        .endPort()
                        .endSubset()
                        .build();
        var subset = builder.getSubsets().getFirst();
        for (String ip : ready) {
            subset.getAddresses().add(new EndpointAddressBuilder().withIp(ip).build());
        }
        for (String ip : notReady) {
            subset.getNotReadyAddresses().add(new EndpointAddressBuilder().withIp(ip).build());
        }
        return builder;
    }

    private static List<EndpointSlice> execute(
            List<EndpointSlice> before, List<EndpointSliceStep> steps) {
        var after = new ArrayList<>(before);
        for (EndpointSliceStep step : steps) {
            switch (step) {
                case EndpointSliceStep.Create(EndpointSlice slice) -> {
                    slice.getMetadata().setName("manual-" + System.identityHashCode(slice));
                    after.add(slice);
                }
                case EndpointSliceStep.Update(EndpointSlice slice) -> {
                    after.removeIf(each -> name(each).equals(name(slice)));
                    after.add(slice);
                }
                case EndpointSliceStep.Delete(EndpointSlice slice) -> after.remove(slice);
            }
        }
        return after;
    }

    private static String name(EndpointSlice slice) {
        return slice.getMetadata().getName();
    }

    @Test
    void aSliceHasTheAddressesAndIsOwnedByTheEndpoints() {
        var steps =
                EndpointSliceMirroringPlanner.plan(
                        endpoints(List.of("10.1.2.3"), List.of("10.1.2.4"), 80), List.of());
        assertThat(steps).hasSize(1);
        var slice = ((EndpointSliceStep.Create) steps.getFirst()).slice();
        assertThat(slice.getEndpoints()).hasSize(2);
        assertThat(slice.getEndpoints().getLast().getConditions().getReady()).isFalse();
        assertThat(slice.getMetadata().getLabels())
                .containsEntry("team", "a")
                .containsEntry("kubernetes.io/service-name", "manual")
                .containsEntry(
                        "endpointslice.kubernetes.io/managed-by",
                        "endpointslicemirroring-controller.k8s.io");
        assertThat(slice.getMetadata().getOwnerReferences().getFirst().getKind())
                .isEqualTo("Endpoints");
    }

    @Test
    void identicalSubsetsShareASliceAndASurplusOneIsDeleted() {
        var twice = endpoints(List.of("10.1.2.3"), List.of(), 80);
        twice.getSubsets().add(twice.getSubsets().getFirst());
        var slices = execute(List.of(), EndpointSliceMirroringPlanner.plan(twice, List.of()));
        assertThat(slices).hasSize(1);
        assertThat(EndpointSliceMirroringPlanner.plan(twice, slices)).isEmpty();

        var another = execute(slices, EndpointSliceMirroringPlanner.plan(twice, List.of()));
        assertThat(another).hasSize(2);
        assertThat(execute(another, EndpointSliceMirroringPlanner.plan(twice, another))).hasSize(1);
    }

    @Test
    void executingAPlanLeavesNothingToPlan() {
        long seed = 1;
        var random = new SplittableRandom(seed);
        List<EndpointSlice> slices = List.of();
        for (int round = 0; round < 200; round++) {
            var ready = new ArrayList<String>();
            for (int i = random.nextInt(4); i > 0; i--) {
                ready.add((random.nextBoolean() ? "10.0.0." : "fd00::") + i);
            }
            var desired = endpoints(ready, List.of(), random.nextInt(80, 82));
            slices = execute(slices, EndpointSliceMirroringPlanner.plan(desired, slices));
            assertThat(EndpointSliceMirroringPlanner.plan(desired, slices))
                    .as("seed %d", seed)
                    .isEmpty();
        }
        assertThat(execute(slices, EndpointSliceMirroringPlanner.plan(null, slices))).isEmpty();
    }
}
