package dev.kaptan.controller.endpointslice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Compares endpoint conditions and the distribution of Pods over slices with upstream's controller.
 */
class UpstreamEndpointSliceTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Service SERVICE =
            new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace("n")
                    .withName("s")
                    .endMetadata()
                    .withNewSpec()
                    .withClusterIP("10.0.0.1")
                    .addNewPort()
                    .withPort(80)
                    .endPort()
                    .endSpec()
                    .build();

    @TestFactory
    Stream<DynamicTest> endpointConditionsMatchUpstream() {
        return UpstreamTestData.cells("endpointslice-conditions.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                String.join(" ", row),
                                () -> {
                                    var service = new ServiceBuilder(SERVICE).build();
                                    service.getSpec()
                                            .setPublishNotReadyAddresses(Boolean.valueOf(row[3]));
                                    var slice =
                                            slices(service, List.of(pod(row)), name -> null)
                                                    .getFirst();
                                    if (row[5].equals("none")) {
                                        assertThat(slice.getEndpoints()).isEmpty();
                                        return;
                                    }
                                    var conditions =
                                            slice.getEndpoints().getFirst().getConditions();
                                    assertThat(
                                                    List.of(
                                                            conditions.getReady(),
                                                            conditions.getServing(),
                                                            conditions.getTerminating()))
                                            .hasToString(
                                                    "[" + row[6] + ", " + row[7] + ", " + row[8]
                                                            + "]");
                                }));
    }

    /**
     * Skips IPv6, which is not supported, and a Pod on an unknown node, which Kaptan publishes
     * without a zone because the informer cache may only be behind.
     */
    @TestFactory
    Stream<DynamicTest> completeSlicesMatchUpstream() throws IOException {
        try (var table = getClass().getResourceAsStream("/upstream/endpointslice-whole.json")) {
            return StreamSupport.stream(
                            new ObjectMapper().readTree(table).path("cases").spliterator(), false)
                    .filter(row -> !row.path("service").toString().contains("IPv6"))
                    .filter(row -> row.path("error").asString().isEmpty())
                    .map(row ->
                            DynamicTest.dynamicTest(
                                    row.path("title").asString(),
                                    () ->
                                            assertThat(whole(row))
                                                    .containsExactlyInAnyOrderElementsOf(
                                                            expected(row))));
        }
    }

    private static List<JsonNode> whole(JsonNode row) {
        var service = JSON.convertValue(row.path("service"), Service.class);
        service.getMetadata().setNamespace("n");
        var pods = new ArrayList<Pod>();
        for (JsonNode each : row.path("pods")) {
            var pod = JSON.convertValue(each, Pod.class);
            pod.getMetadata().setNamespace("n");
            pods.add(pod);
        }
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName("x")
                        .addToLabels("topology.kubernetes.io/zone", "z")
                        .endMetadata()
                        .build();
        return slices(service, pods, name -> name.equals("x") ? node : null).stream()
                .map(slice -> content(JSON.convertValue(slice, JsonNode.class)))
                .toList();
    }

    private static List<JsonNode> expected(JsonNode row) {
        var slices = new ArrayList<JsonNode>();
        row.path("slices").forEach(slice -> slices.add(content(slice)));
        return slices;
    }

    /** Removes empty fields and those that the API server adds. */
    private static JsonNode content(JsonNode slice) {
        var content = (ObjectNode) slice.deepCopy();
        content.remove(List.of("apiVersion", "kind"));
        if (content.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("name", "creationTimestamp"));
        }
        dropEmpty(content);
        return content;
    }

    private static void dropEmpty(JsonNode node) {
        node.forEach(UpstreamEndpointSliceTest::dropEmpty);
        if (node instanceof ObjectNode object) {
            object.properties()
                    .removeIf(field ->
                            field.getValue().isNull()
                                    || field.getValue().isString()
                                            && field.getValue().asString().isEmpty()
                                    || field.getValue().isContainer()
                                            && field.getValue().isEmpty());
        }
    }

    private static Pod pod(String[] row) {
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("n")
                        .withName("p")
                        .withUid("p")
                        .withDeletionTimestamp(
                                row[2].equals("true") ? "2026-01-01T00:00:00Z" : null)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .withPhase(row[0])
                        .withPodIP(row[4].equals("true") ? "10.1.0.2" : null);
        return row[1].equals("None")
                ? pod.endStatus().build()
                : pod.addNewCondition()
                        .withType("Ready")
                        .withStatus(row[1])
                        .endCondition()
                        .endStatus()
                        .build();
    }

    private static List<EndpointSlice> slices(
            Service service, List<Pod> pods, java.util.function.Function<String, Node> nodes) {
        return EndpointSlicePlanner.plan(service, pods, nodes, List.of()).stream()
                .map(step -> ((EndpointSliceStep.Create) step).slice())
                .toList();
    }

    /**
     * The last row uses upstream's configurable limit of 3 endpoints per slice, which Kaptan does
     * not offer.
     */
    @TestFactory
    Stream<DynamicTest> spreadsPodsOverSlices() {
        return UpstreamTestData.cells("endpointslice-packing.tsv")
                .filter(row -> row[0].equals("100"))
                .map(row ->
                        DynamicTest.dynamicTest(
                                row[1],
                                () -> {
                                    var cluster = new SlicePackingModel();
                                    var sizes = new ArrayList<String>();
                                    var calls = new ArrayList<String>();
                                    for (String operation : row[1].split("; ")) {
                                        cluster.change(operation.split(" "));
                                        calls.add(cluster.reconcile());
                                        sizes.add(cluster.sizes());
                                    }
                                    assertThat(String.join("; ", sizes)).isEqualTo(row[2]);
                                    assertThat(String.join("; ", calls)).isEqualTo(row[3]);
                                }));
    }

    /** A model of Pods being added and removed, and of the resulting slices. */
    private static final class SlicePackingModel {
        private final Map<String, Pod> pods = new LinkedHashMap<>();
        private final Map<String, EndpointSlice> slices = new LinkedHashMap<>();
        private int built;

        void change(String[] operation) {
            int count = Integer.parseInt(operation[operation.length - 1]);
            if (operation[0].equals("add")) {
                add(count);
                return;
            }
            var concerned =
                    slices.get(operation[1]).getEndpoints().stream()
                            .limit(count)
                            .map(endpoint -> endpoint.getTargetRef().getName())
                            .toList();
            if (operation[0].equals("unready")) {
                concerned.forEach(name -> pods.put(name, running(name, "False")));
                return;
            }
            concerned.forEach(pods::remove);
            if (operation[0].equals("replace")) {
                add(count);
            }
        }

        private void add(int count) {
            for (int i = 0; i < count; i++) {
                var name = "p" + built++;
                pods.put(name, running(name, "True"));
            }
        }

        private static Pod running(String name, String ready) {
            var pod = pod(new String[] {"Running", ready, "false", "false", "true"});
            pod.getMetadata().setName(name);
            pod.getMetadata().setUid(name);
            return pod;
        }

        String reconcile() {
            var calls = new TreeMap<String, Integer>();
            var steps =
                    EndpointSlicePlanner.plan(
                            SERVICE,
                            List.copyOf(pods.values()),
                            name -> null,
                            List.copyOf(slices.values()));
            for (var step : steps) {
                switch (step) {
                    case EndpointSliceStep.Create(EndpointSlice slice) -> {
                        calls.merge("create", 1, Integer::sum);
                        var name = "s" + ++created;
                        slices.put(name, named(slice, name));
                    }
                    case EndpointSliceStep.Update(EndpointSlice slice) -> {
                        calls.merge("update", 1, Integer::sum);
                        slices.put(slice.getMetadata().getName(), slice);
                    }
                    case EndpointSliceStep.Delete(EndpointSlice slice) -> {
                        calls.merge("delete", 1, Integer::sum);
                        slices.remove(slice.getMetadata().getName());
                    }
                }
            }
            return calls.entrySet().stream()
                    .map(call -> call.getValue() + " " + call.getKey())
                    .collect(Collectors.joining(", "));
        }

        private int created;

        private static EndpointSlice named(EndpointSlice slice, String name) {
            return new EndpointSliceBuilder(slice)
                    .editMetadata()
                    .withName(name)
                    .endMetadata()
                    .build();
        }

        String sizes() {
            return slices.entrySet().stream()
                    .map(slice -> slice.getKey() + ":" + slice.getValue().getEndpoints().size())
                    .collect(Collectors.joining(" "));
        }
    }
}
