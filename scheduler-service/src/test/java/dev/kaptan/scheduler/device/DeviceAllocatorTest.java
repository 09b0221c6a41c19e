package dev.kaptan.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceAllocationConfiguration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

class DeviceAllocatorTest {

    private static final NodeDescription A = TestNodes.labelled("a", Map.of("zone", "1"));
    private static final NodeDescription B = TestNodes.labelled("b", Map.of("zone", "2"));
    private static final String TOO_FEW = "cannot allocate all claims";

    private static final String GPUS =
            """
            nodeName: a, devices: [
              {name: g0, attributes: {model: {string: small}, numa: {int: 0}}, capacity: {memory: {value: 8Gi}}},
              {name: g1, attributes: {model: {string: large}, numa: {int: 0}}, capacity: {memory: {value: 80Gi}}},
              {name: g2, attributes: {model: {string: large}, numa: {int: 1}}, capacity: {memory: {value: 80Gi}}},
              {name: g3, attributes: {model: {string: small}, numa: {int: 1}}, capacity: {memory: {value: 8Gi}}}]
            """;

    private static DeviceFixtures gpus() {
        return new DeviceFixtures()
                .slice("s", 1, 1, GPUS)
                .deviceClass(
                        "gpu",
                        "{selectors: [{cel: {expression: \"device.driver =="
                                + " 'gpu.example.com'\"}}]}");
    }

    private static String model(String model) {
        return "selectors: [{cel: {expression: \"device.attributes['gpu.example.com'].model == '%s'\"}}]"
                .formatted(model);
    }

    private static String request(String more) {
        return "{requests: [{name: r, exactly: {deviceClassName: gpu, %s}}]}".formatted(more);
    }

    @Test
    void selectsByAttributesAndCapacity() {
        var devices = gpus();
        assertThat(devices.names(A, request("count: 2"))).isEqualTo("g0 g1");
        assertThat(devices.names(A, request(model("large")))).isEqualTo("g1");
        assertThat(devices.names(A, request("capacity: {requests: {memory: 40Gi}}, count: 2")))
                .isEqualTo("g1 g2");
        assertThat(devices.names(A, request("count: 5"))).isEqualTo(TOO_FEW);
        assertThat(devices.names(B, request("count: 1"))).isEqualTo(TOO_FEW);
        devices.taken.add(new DeviceId("gpu.example.com", "p", "g1"));
        assertThat(devices.names(A, request(model("large")))).isEqualTo("g2");
    }

    @Test
    void allocatesAllOrNone() {
        var devices = gpus();
        var all = request("allocationMode: All, " + model("large"));
        assertThat(devices.names(A, all)).isEqualTo("g1 g2");
        devices.taken.add(new DeviceId("gpu.example.com", "p", "g2"));
        assertThat(devices.names(A, all)).isEqualTo(TOO_FEW);
        assertThat(devices.names(A, request("allocationMode: All, adminAccess: true")))
                .as("administrators see devices in use")
                .isEqualTo("g0 g1 g2 g3");
    }

    @Test
    void takesTheFirstAlternativeThatWorks() {
        var devices = gpus();
        var requested =
                """
                {requests: [{name: r, firstAvailable: [
                  {name: big, deviceClassName: gpu, count: 2, %s}, {name: two, deviceClassName: gpu, count: 2}]}]}
                """
                        .formatted(model("large"));
        assertThat(devices.names(A, requested)).isEqualTo("g1 g2");
        devices.taken.add(new DeviceId("gpu.example.com", "p", "g1"));
        assertThat(devices.names(A, requested)).isEqualTo("g0 g2");
        assertThat(
                        devices.allocate(A, DeviceFixtures.claim(requested))
                                .getFirst()
                                .getDevices()
                                .getResults())
                .extracting(DeviceRequestAllocationResult::getRequest)
                .containsExactly("r/two", "r/two");
    }

    @Test
    void backtracksUntilConstraintsAreSatisfied() {
        var requested =
                """
                {requests: [{name: any, exactly: {deviceClassName: gpu}}, {name: big, exactly: {deviceClassName: gpu, %s}}],
                 constraints: [{%s: gpu.example.com/numa}]}
                """;
        var devices = gpus();
        devices.taken.add(new DeviceId("gpu.example.com", "p", "g1"));
        assertThat(devices.names(A, requested.formatted(model("large"), "matchAttribute")))
                .isEqualTo("g3 g2");
        assertThat(devices.names(A, requested.formatted(model("large"), "distinctAttribute")))
                .isEqualTo("g0 g2");
        assertThat(
                        devices.names(
                                A,
                                requested
                                        .formatted(model("large"), "matchAttribute")
                                        .replace("numa", "none")))
                .isEqualTo(TOO_FEW);
    }

    @Test
    void usesNewestCompletePoolsOnly() {
        var one = "nodeName: a, devices: [{name: %s}]";
        var devices = gpus().slice("new", 2, 2, one.formatted("n0"));
        assertThat(devices.names(A, request("count: 1"))).as("half of it").isEqualTo(TOO_FEW);
        assertThat(devices.names(A, request("allocationMode: All")))
                .isEqualTo(
                        "claim default/c, request r: asks for all devices, but resource pool"
                                + " gpu.example.com/p is currently being updated");
        devices.slice("newer", 2, 2, one.formatted("n1"));
        assertThat(devices.names(A, request("count: 2"))).isEqualTo("n0 n1");
        devices.slice("twice", 3, 1, "nodeName: a, devices: [{name: x}, {name: x}]");
        assertThat(devices.names(A, request("count: 1"))).isEqualTo(TOO_FEW);
    }

    @Test
    void tracksWhichNodesCanAccessDevices() {
        var zone =
                "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In,"
                        + " values: ['2']}]}]}";
        var odd =
                "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator:"
                        + " Like}]}]}";
        var devices =
                gpus().slice(
                                "s2",
                                2,
                                1,
                                "perDeviceNodeSelection: true, devices: [{name: odd, %s}, {name: z, %s}, {name: a, nodeName: a}, {name: e, allNodes: true}]"
                                        .formatted(odd, zone));
        assertThat(devices.names(A, request("count: 2"))).isEqualTo("a e");
        assertThat(devices.names(B, request("count: 2"))).isEqualTo("z e");
        var onB = devices.allocate(B, DeviceFixtures.claim(request("count: 2"))).getFirst();
        assertThat(Serialization.asJson(onB.getNodeSelector())).contains("\"zone\"");
        devices.taken.add(new DeviceId("gpu.example.com", "p", "z"));
        assertThat(
                        devices.allocate(B, DeviceFixtures.claim(request("count: 1")))
                                .getFirst()
                                .getNodeSelector())
                .isNull();
        var onA = devices.allocate(A, DeviceFixtures.claim(request("count: 1"))).getFirst();
        assertThat(Serialization.asJson(onA.getNodeSelector())).contains("metadata.name");
    }

    @Test
    void passesConfigurationsOnToTheDriver() {
        var devices =
                gpus().deviceClass(
                                "tuned",
                                "{config: [{opaque: {driver: gpu.example.com, parameters: {mode:"
                                        + " class}}}]}");
        var claim =
                DeviceFixtures.claim(
                        """
                        {requests: [{name: x, exactly: {deviceClassName: tuned}}, {name: y, exactly: {deviceClassName: gpu}}],
                         config: [{requests: [y], opaque: {driver: gpu.example.com, parameters: {mode: claim}}},
                                  {opaque: {driver: gpu.example.com, parameters: {mode: both}}}]}
                        """);
        var config = devices.allocate(A, claim).getFirst().getDevices().getConfig();
        assertThat(config)
                .extracting(DeviceAllocationConfiguration::getSource)
                .containsExactly("FromClass", "FromClaim", "FromClaim");
        assertThat(config)
                .extracting(DeviceAllocationConfiguration::getRequests)
                .containsExactly(List.of("x"), List.of("y"), List.of());
        assertThat(Serialization.asJson(config.getFirst())).contains("\"mode\":\"class\"");
    }

    @Test
    void allocatesTaintedDevicesOnlyWithAToleration() {
        var devices =
                gpus().slice(
                                "s2",
                                2,
                                1,
                                "nodeName: a, devices: [{name: sick, taints: [{key: broken, value:"
                                        + " fan, effect: NoSchedule}]}]");
        assertThat(devices.names(A, request("count: 1"))).isEqualTo(TOO_FEW);
        assertThat(devices.names(A, request("tolerations: [{key: broken, operator: Exists}]")))
                .isEqualTo("sick");
        assertThat(devices.names(A, request("tolerations: [{key: broken, value: disk}]")))
                .isEqualTo(TOO_FEW);
    }

    @Test
    void reportsWhichExpressionFails() {
        var none = "selectors: [{cel: {expression: \"device.attributes['x.y'].z > 1\"}}]";
        assertThat(gpus().names(A, request(none)))
                .isEqualTo(
                        "claim default/c: selector #0 on device gpu.example.com/p/g0: CEL runtime"
                                + " error: no such key: z. consider using CEL optional chaining (.?"
                                + " followed by orValue()) or guarding the check with has() for"
                                + " optional fields");
        assertThat(gpus().names(A, request("selectors: [{cel: {expression: '1'}}]")))
                .isEqualTo(
                        "claim default/c: selector #0: CEL compile error: must evaluate to bool or"
                                + " the unknown type, not int");
        assertThat(gpus().names(A, "{requests: [{name: r, exactly: {deviceClassName: no}}]}"))
                .isEqualTo("request r: device class no does not exist");
    }

    /** Twelve requests for eleven devices have 11! permutations. */
    @Test
    void skipsEquivalentPermutationsAndBoundsTheSearch() {
        var names = new ArrayList<String>();
        var alike = new ArrayList<String>();
        var different = new ArrayList<String>();
        for (int i = 0; i < 12; i++) {
            names.add(
                    "{name: d" + i + (i == 0 ? ", taints: [{key: k, effect: NoSchedule}]}" : "}"));
            alike.add("{name: r" + i + ", exactly: {deviceClassName: gpu}}");
            different.add(
                    "{name: r%1$d, exactly: {deviceClassName: gpu, tolerations: [{key: t%1$d}]}}"
                            .formatted(i));
        }
        var devices = gpus().slice("s2", 2, 1, "nodeName: a, devices: " + names);
        assertThat(devices.names(A, "{requests: " + alike + "}")).isEqualTo(TOO_FEW);
        assertThat(devices.names(A, "{requests: " + alike.subList(0, 11) + "}"))
                .startsWith("d1 d2 ")
                .endsWith(" d11");
        assertThat(devices.names(A, "{requests: " + different + "}"))
                .isEqualTo("timed out trying to allocate devices");
    }

    /** A request for N identical devices succeeds exactly when N are available. */
    @Test
    void allocatesNoDeviceTwiceAndFindsAllAvailable() {
        // Shared, because parsing YAML and compiling selectors is slow.
        var devices = gpus();
        var claims = new HashMap<String, ResourceClaim>();
        for (int seed = 0; seed < 300; seed++) {
            var random = new SplittableRandom(seed);
            devices.taken.clear();
            int large = 2;
            int small = 2;
            var given = new HashSet<DeviceId>();
            for (int round = 0; round < 6; round++) {
                boolean big = random.nextBoolean();
                int count = random.nextInt(1, 3);
                boolean fits = count <= (big ? large : small);
                var claim =
                        claims.computeIfAbsent(
                                request("count: " + count + ", " + model(big ? "large" : "small")),
                                DeviceFixtures::claim);
                try {
                    var result = devices.allocate(A, claim).getFirst();
                    var got = AllocatedDeviceTracker.exclusiveDevices(result);
                    assertThat(fits).as("seed %d", seed).isTrue();
                    assertThat(got).as("seed %d", seed).hasSize(count).noneMatch(given::contains);
                    given.addAll(got);
                    devices.taken.addAll(got);
                    large -= big ? count : 0;
                    small -= big ? 0 : count;
                } catch (DeviceAllocationException allocationException) {
                    assertThat(fits)
                            .as("seed %d: %s", seed, allocationException.getMessage())
                            .isFalse();
                }
            }
        }
    }

    /** The work for one Pod is bounded, regardless of the comparisons its claim requires. */
    @Test
    void chargesAllExpensiveWorkToTheBudget() {
        var names = new ArrayList<String>();
        var different = new ArrayList<String>();
        var rules = new ArrayList<String>();
        for (int i = 0; i < 6; i++) {
            names.add("{name: d%1$d, attributes: {x: {int: %1$d}}}".formatted(i));
            different.add(
                    "{name: r%1$d, exactly: {deviceClassName: gpu, tolerations: [{key: t%1$d}]}}"
                            .formatted(i));
        }
        for (int i = 0; i < 5_000; i++) {
            rules.add("{distinctAttribute: gpu.example.com/x}");
        }
        var devices = gpus().slice("s2", 2, 1, "nodeName: a, devices: " + names.subList(0, 5));
        assertThat(devices.names(A, "{requests: " + different + ", constraints: " + rules + "}"))
                .isEqualTo("timed out trying to allocate devices");
        var range = IntStream.range(0, 100).boxed().toList();
        var slow = "!%1$s.all(a, %1$s.all(b, %2$s.all(c, a + b + c >= 0)))";
        var never = slow.formatted(range, range.subList(0, 5));
        assertThat(
                        devices.names(
                                A,
                                request(
                                        "allocationMode: All, selectors: [{cel: {expression: '"
                                                + never
                                                + "'}}]")))
                .isEqualTo("timed out trying to allocate devices");
    }

    private static String part(String name, int units) {
        return "{name: %s, consumesCounters: [{counterSet: gpu, counters: {units: {value: %d}}}]}"
                .formatted(name, units);
    }

    /** A GPU of four units can be allocated whole, as two halves, or as a half and two quarters. */
    @Test
    void partitionsNeverExceedTheSharedCounters() {
        var devices =
                new DeviceFixtures()
                        .deviceClass("gpu", "{}")
                        .slice(
                                "counters",
                                1,
                                2,
                                "nodeName: a, sharedCounters: [{name: gpu, counters: {units:"
                                        + " {value: 4}}}]")
                        .slice(
                                "parts",
                                1,
                                2,
                                "nodeName: a, devices: "
                                        + List.of(
                                                part("whole", 4),
                                                part("half-0", 2),
                                                part("half-1", 2),
                                                part("quarter-0", 1),
                                                part("quarter-1", 1)));
        assertThat(devices.names(A, request("count: 1"))).isEqualTo("whole");
        assertThat(devices.names(A, request("count: 2"))).isEqualTo("half-0 half-1");
        assertThat(devices.names(A, request("count: 3"))).isEqualTo("half-0 quarter-0 quarter-1");
        assertThat(devices.names(A, request("count: 4"))).isEqualTo(TOO_FEW);
        devices.taken.add(new DeviceId("gpu.example.com", "p", "quarter-1"));
        assertThat(devices.names(A, request("count: 1"))).isEqualTo("half-0");
        assertThat(devices.names(A, request("count: 2"))).isEqualTo("half-0 quarter-0");
        devices.taken.add(new DeviceId("gpu.example.com", "p", "half-1"));
        assertThat(devices.names(A, request("count: 1"))).isEqualTo("quarter-0");
        devices.taken.add(new DeviceId("gpu.example.com", "p", "quarter-0"));
        assertThat(devices.names(A, request("count: 1"))).isEqualTo(TOO_FEW);
    }

    /** Preemption runs the filter once for each potential victim. */
    @Test
    void searchesEachNodeOnce() {
        var syncs = new AtomicInteger();
        var allocator =
                gpus().allocator(
                                List.of(
                                        DeviceFixtures.claim(
                                                request("count: 3, " + model("large")))),
                                device -> syncs.incrementAndGet() < 0);
        assertThat(allocator.failureReason(A)).isEqualTo(TOO_FEW);
        int first = syncs.get();
        assertThat(first).isPositive();
        assertThat(allocator.failureReason(A)).isEqualTo(TOO_FEW);
        assertThat(syncs).hasValue(first);
    }

    @Test
    void twoClaimsOfAPodGetDifferentDevices() {
        var claim = DeviceFixtures.claim(request("count: 2"));
        var both = gpus().allocate(A, claim, claim);
        assertThat(AllocatedDeviceTracker.exclusiveDevices(both.get(0)))
                .hasSize(2)
                .doesNotContainAnyElementsOf(AllocatedDeviceTracker.exclusiveDevices(both.get(1)));
    }
}
