package dev.kaptan.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

class NodeObjectFactoryTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static final RuntimeInfo HOST =
            new RuntimeInfo(
                    "docker",
                    "20.10",
                    "1.41",
                    "Debian",
                    "6.1",
                    "linux",
                    "amd64",
                    4,
                    3L << 30,
                    Set.of(),
                    List.of(
                            new RuntimeHandler("", true, false),
                            new RuntimeHandler("runsc", false, true)));

    private static final Map<String, Long> PAGES = Map.of("hugepages-2Mi", 0L, "hugepages-1Gi", 0L);

    private static ObservedNode facts(String failure) {
        return new ObservedNode(
                HOST, failure, List.of(), 100 << 20, PAGES, Set.of(), "machine", "boot", null);
    }

    private static NodeStatus status(int nodesOnEngine) {
        return object(nodesOnEngine).status(facts(null), List.of(), NOW);
    }

    private static NodeObjectFactory object(int nodesOnEngine) {
        return new NodeObjectFactory(
                new NodeSettings(
                        "n",
                        List.of("127.0.0.1"),
                        "127.0.0.1",
                        10250,
                        Map.of(),
                        110,
                        nodesOnEngine,
                        NodeReservation.NONE),
                () -> 37,
                false);
    }

    /** Every write notifies all watchers of Nodes. */
    @Test
    void aStatusEqualToTheStoredOneIsNotAChange() {
        var kept = Serialization.asJson(status(1)).replace("\"name\":\"\"", "\"name\":null");
        var stored = Serialization.unmarshal(kept, NodeStatus.class);
        assertThat(stored.getRuntimeHandlers()).extracting("name").containsExactly(null, "runsc");
        assertThat(NodeStatusReporter.changed(stored, status(1))).isFalse();
        assertThat(NodeStatusReporter.changed(stored, status(2))).isTrue();
    }

    /** A gateway on the same host reaches the agent at another address than Pods do. */
    @Test
    void annotatesTheAgentAddressOnlyWhileItDiffers() {
        var apart =
                new NodeObjectFactory(
                        new NodeSettings(
                                "n",
                                List.of("10.244.0.1"),
                                "127.0.0.2",
                                10250,
                                Map.of(),
                                110,
                                1,
                                NodeReservation.NONE),
                        () -> 37,
                        false);
        var others = Map.of("example.com/rack", "7");
        var output = apart.annotations(others);
        assertThat(output)
                .containsEntry("kaptan.dev/agent-address", "127.0.0.2")
                .containsEntry("example.com/rack", "7");
        assertThat(object(1).annotations(output)).isEqualTo(others);
        assertThat(apart.status(facts(null), List.of(), NOW).getAddresses().getFirst().getAddress())
                .isEqualTo("10.244.0.1");
    }

    @Test
    void keepsTheReservationAndTheEvictionThresholdFromPods() {
        var reservation = new NodeReservation(null, capacity -> 100 << 20);
        var settings =
                new NodeSettings(
                        "n",
                        List.of("127.0.0.1"),
                        "127.0.0.1",
                        10250,
                        Map.of(),
                        110,
                        2,
                        reservation);

        var status =
                new NodeObjectFactory(settings, () -> 37, false)
                        .status(facts(null), List.of(), NOW);

        assertThat(status.getCapacity()).containsEntry("memory", new Quantity("3Gi"));
        assertThat(status.getAllocatable()).containsEntry("memory", new Quantity("1052Mi"));
        assertThat(reservation.podMemoryLimit(16L << 30, 1)).isEqualTo(15L << 30);
    }

    @Test
    void reportsRuntimeHandlers() {
        var handlers = status(1).getRuntimeHandlers();
        assertThat(handlers).extracting(NodeRuntimeHandler::getName).containsExactly("", "runsc");
        assertThat(handlers)
                .extracting(each -> each.getFeatures().getUserNamespaces())
                .containsExactly(false, true);
        assertThat(handlers)
                .extracting(each -> each.getFeatures().getRecursiveReadOnlyMounts())
                .containsExactly(true, false);
    }

    @Test
    void aSingleNodeCanAllocateTheWholeHost() {
        var status = status(1);
        assertThat(status.getAllocatable()).isEqualTo(status.getCapacity());
        assertThat(status.getCapacity().get("cpu")).hasToString("4");
        assertThat(status.getCapacity().get("memory")).hasToString("3145728Ki");
    }

    @Test
    void nodesOnOneHostTogetherAllocateNoMoreThanItHas() {
        var status = status(3);
        assertThat(status.getCapacity().get("cpu")).hasToString("4");
        assertThat(status.getAllocatable().get("cpu")).hasToString("4");
        assertThat(status.getAllocatable().get("memory")).hasToString("1048576Ki");
        assertThat(status.getAllocatable().get("pods")).hasToString("110");
    }

    /** A slow start must not raise an alarm. */
    @Test
    void pendingRulesAreNotAFailure() {
        var facts =
                new ObservedNode(
                        HOST,
                        null,
                        List.of(),
                        1,
                        PAGES,
                        Set.of(),
                        "machine",
                        "boot",
                        NetworkRulesProblem.PENDING);
        var conditions = object(1).status(facts, List.of(), NOW).getConditions();
        assertThat(NetworkRulesCondition.isPending(conditions)).isTrue();
        assertThat(NetworkRulesCondition.message(conditions)).isNull();
    }

    /** Memory reserved for huge pages is not allocatable as ordinary memory. */
    @Test
    void allocatesHugePagesInWholePages() {
        var facts =
                new ObservedNode(
                        HOST,
                        null,
                        List.of(),
                        100 << 20,
                        Map.of("hugepages-2Mi", 1L << 30, "hugepages-1Gi", 0L),
                        Set.of(),
                        "machine",
                        "boot",
                        null);
        var status = object(3).status(facts, List.of(), NOW);
        assertThat(status.getCapacity().get("hugepages-2Mi")).hasToString("1Gi");
        assertThat(status.getAllocatable().get("hugepages-2Mi")).hasToString("340Mi");
        assertThat(status.getAllocatable().get("hugepages-1Gi")).hasToString("0");
        assertThat(status.getCapacity().get("memory")).hasToString("3145728Ki");
        assertThat(status.getAllocatable().get("memory")).hasToString("699050Ki");
    }

    @Test
    void countsHugePagesBySize(@TempDir Path folder) throws IOException {
        for (var size : List.of("hugepages-2048kB", "hugepages-64kB")) {
            Files.createDirectory(folder.resolve(size));
            Files.writeString(folder.resolve(size).resolve("nr_hugepages"), "3\n");
        }
        assertThat(new HugetlbCapacityReader(folder).bytes())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of(
                                "hugepages-2Mi", 6L << 20,
                                "hugepages-64Ki", 192L << 10,
                                "hugepages-1Gi", 0L));
        assertThat(new HugetlbCapacityReader(folder.resolve("none")).bytes())
                .containsOnlyKeys("hugepages-2Mi", "hugepages-1Gi");
    }

    @Test
    void keepsExtendedResourcesSetByOthers() {
        var old = status(1);
        old.getCapacity().put("example.com/dongle", new Quantity("4"));
        old.getCapacity().put("memory", new Quantity("1"));
        var status = NodeStatusMerger.merge(old, status(1));
        assertThat(status.getCapacity().get("example.com/dongle")).hasToString("4");
        assertThat(status.getAllocatable().get("example.com/dongle")).hasToString("4");
        assertThat(status.getCapacity().get("memory")).hasToString("3145728Ki");
        old.getCapacity().remove("example.com/dongle");
        assertThat(NodeStatusMerger.merge(old, status(1)).getAllocatable())
                .doesNotContainKey("example.com/dongle");
    }

    @Test
    void recordsEventsForAllConditionsFirstThenOnlyForTransitions() {
        var first = status(1).getConditions();
        assertThat(NodeConditionEvents.between(List.of(), first))
                .containsExactly(
                        "NodeHasSufficientMemory",
                        "NodeHasNoDiskPressure",
                        "NodeHasSufficientPID",
                        "NodeReady");
        var same = object(1).status(facts(null), first, NOW.plusSeconds(300)).getConditions();
        assertThat(NodeConditionEvents.between(first, same)).isEmpty();
        var broken = object(1).status(facts("no engine"), first, NOW).getConditions();
        assertThat(NodeConditionEvents.between(first, broken)).containsExactly("NodeNotReady");
    }
}
