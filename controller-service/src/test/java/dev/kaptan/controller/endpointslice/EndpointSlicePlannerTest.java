package dev.kaptan.controller.endpointslice;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.PodFixtures;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

class EndpointSlicePlannerTest {
    private final Service service =
            new ServiceBuilder()
                    .withApiVersion("v1")
                    .withKind("Service")
                    .withNewMetadata()
                    .withNamespace("space")
                    .withName("web")
                    .withUid("service")
                    .withLabels(Map.of("team", "a"))
                    .endMetadata()
                    .withNewSpec()
                    .withClusterIP("10.96.0.5")
                    .addNewPort()
                    .withName("http")
                    .withPort(80)
                    .withTargetPort(new IntOrString("web"))
                    .endPort()
                    .endSpec()
                    .build();

    private static Pod pod(String name, int port) {
        return PodFixtures.serving(PodFixtures.ready(name, "node", NOW), port);
    }

    private List<EndpointSliceStep> plan(List<Pod> pods, List<EndpointSlice> existing) {
        return EndpointSlicePlanner.plan(service, pods, name -> null, existing);
    }

    private static Pod pod(String name, String... ips) {
        var pod = pod(name, 8080);
        pod.getStatus().setPodIP(ips[0]);
        pod.getStatus().setPodIPs(Stream.of(ips).map(PodIP::new).toList());
        return pod;
    }

    private static String describe(EndpointSliceStep step) {
        return step.getClass().getSimpleName()
                + " "
                + step.slice().getAddressType()
                + " "
                + step.slice().getEndpoints().stream()
                        .flatMap(each -> each.getAddresses().stream())
                        .toList();
    }

    @Test
    void eachFamilyHasASliceWithTheUsableAddressesOfThatFamily() {
        var pods =
                List.of(
                        pod("a", "FD00::000A", "10.244.0.1"),
                        pod("b", "fd00::b"),
                        pod("c", "169.254.0.1", "::1"));
        assertThat(plan(pods, List.of()))
                .map(EndpointSlicePlannerTest::describe)
                .containsExactly("Create IPv4 [10.244.0.1]");

        service.getSpec().setIpFamilies(List.of("IPv4", "IPv6"));
        var steps = plan(pods, List.of());
        assertThat(steps)
                .map(EndpointSlicePlannerTest::describe)
                .containsExactly("Create IPv4 [10.244.0.1]", "Create IPv6 [fd00::a, fd00::b]");

        var slices = steps.stream().map(EndpointSliceStep::slice).toList();
        assertThat(plan(pods, slices)).isEmpty();
        service.getSpec().setIpFamilies(List.of("IPv4"));
        assertThat(plan(pods, slices))
                .map(EndpointSlicePlannerTest::describe)
                .containsExactly("Delete IPv6 [fd00::a, fd00::b]");
    }

    @Test
    void aServiceWithoutPodsHasOneEmptySlice() {
        var steps = plan(List.of(), List.of());
        assertThat(steps).hasSize(1);
        var slice = ((EndpointSliceStep.Create) steps.getFirst()).slice();
        assertThat(slice.getMetadata().getLabels())
                .containsEntry("kubernetes.io/service-name", "web")
                .containsEntry(
                        "endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io")
                .containsEntry("team", "a");
        assertThat(slice.getMetadata().getOwnerReferences().getFirst().getKind())
                .isEqualTo("Service");
    }

    @Test
    void readyEndpointsHaveTopologyHints() {
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName("node")
                        .addToLabels("topology.kubernetes.io/zone", "z1")
                        .endMetadata()
                        .build();
        var expected =
                Map.of("PreferClose", "z1 ", "PreferSameZone", "z1 ", "PreferSameNode", "z1 node");
        expected.forEach((desired, hints) -> {
            service.getSpec().setTrafficDistribution(desired);
            var steps =
                    EndpointSlicePlanner.plan(
                            service, List.of(pod("a", 8080)), name -> node, List.of());
            var endpoint =
                    ((EndpointSliceStep.Create) steps.getFirst()).slice().getEndpoints().getFirst();
            var nodes = endpoint.getHints().getForNodes();
            assertThat(
                            endpoint.getHints().getForZones().getFirst().getName()
                                    + " "
                                    + (nodes.isEmpty() ? "" : nodes.getFirst().getName()))
                    .as(desired)
                    .isEqualTo(hints);
        });
        service.getSpec().setTrafficDistribution(null);
        var steps = plan(List.of(pod("a", 8080)), List.of());
        assertThat(
                        ((EndpointSliceStep.Create) steps.getFirst())
                                .slice()
                                .getEndpoints()
                                .getFirst()
                                .getHints())
                .isNull();
    }

    @Test
    void differingNamedPortsGetSeparateSlices() {
        var steps = plan(List.of(pod("a", 8080), pod("b", 9090), pod("c", 8080)), List.of());
        assertThat(steps)
                .extracting(step -> ((EndpointSliceStep.Create) step).slice())
                .extracting(slice -> slice.getPorts().getFirst().getPort())
                .containsExactly(8080, 9090);
    }

    @Test
    void conditionsDistinguishServingFromReady() {
        var leaving = PodFixtures.terminating(pod("leaving", 80));
        var slice =
                ((EndpointSliceStep.Create) plan(List.of(leaving), List.of()).getFirst()).slice();
        var conditions = slice.getEndpoints().getFirst().getConditions();
        assertThat(conditions.getReady()).isFalse();
        assertThat(conditions.getServing()).isTrue();
        assertThat(conditions.getTerminating()).isTrue();
    }

    @Test
    void honorsPublishNotReadyAddresses() {
        service.getSpec().setPublishNotReadyAddresses(true);
        var starting = PodFixtures.running("starting", "node");
        var slice =
                ((EndpointSliceStep.Create) plan(List.of(starting), List.of()).getFirst()).slice();
        assertThat(slice.getEndpoints().getFirst().getConditions().getReady()).isTrue();
    }

    /**
     * After a plan is executed, nothing is left to plan, and every Pod is in exactly one slice of
     * at most 100 endpoints.
     */
    @Seeded
    @Test
    void onePlanConvergesFromAnySlices() {
        var built = new HashMap<String, Pod>(); // shared, because building Pods is slow
        for (int round = 0; round < Seeds.count(60); round++) {
            long seed = System.nanoTime() + round;
            var random = new SplittableRandom(seed);
            var slices = new LinkedHashMap<String, EndpointSlice>();
            for (int step = 0; step < 5; step++) {
                var pods = randomPods(random, built);
                execute(plan(pods, List.copyOf(slices.values())), slices);

                var left = plan(pods, List.copyOf(slices.values()));
                assertThat(left).as("seed %d", seed).isEmpty();
                assertPublishes(slices, pods, "seed " + seed);
            }
        }
    }

    private static List<Pod> randomPods(SplittableRandom random, Map<String, Pod> built) {
        var pods = new ArrayList<Pod>();
        int count = random.nextInt(0, 400);
        for (int i = 0; i < count; i++) {
            if (random.nextInt(3) > 0) {
                var name = "p" + i;
                int port = random.nextInt(8) == 0 ? 9090 : 8080;
                pods.add(built.computeIfAbsent(name + ":" + port, key -> pod(name, port)));
            }
        }
        return pods;
    }

    private static void execute(List<EndpointSliceStep> steps, Map<String, EndpointSlice> slices) {
        for (var step : steps) {
            switch (step) {
                case EndpointSliceStep.Create(EndpointSlice slice) -> {
                    var name = "web-" + slices.size() + "-" + System.nanoTime();
                    slices.put(
                            name,
                            new EndpointSliceBuilder(slice)
                                    .editMetadata()
                                    .withName(name)
                                    .endMetadata()
                                    .build());
                }
                case EndpointSliceStep.Update(EndpointSlice slice) ->
                        slices.put(slice.getMetadata().getName(), slice);
                case EndpointSliceStep.Delete(EndpointSlice slice) ->
                        slices.remove(slice.getMetadata().getName());
            }
        }
    }

    private static void assertPublishes(
            Map<String, EndpointSlice> slices, List<Pod> pods, String seed) {
        var uids =
                slices.values().stream()
                        .flatMap(slice -> slice.getEndpoints().stream())
                        .map(endpoint -> endpoint.getTargetRef().getUid())
                        .sorted()
                        .toList();
        assertThat(uids)
                .as(seed)
                .isEqualTo(pods.stream().map(pod -> pod.getMetadata().getUid()).sorted().toList());
        assertThat(slices.values())
                .as(seed)
                .allMatch(slice ->
                        slice.getEndpoints().size()
                                <= EndpointSlicePlanner.MAX_ENDPOINTS_PER_SLICE);
    }
}
