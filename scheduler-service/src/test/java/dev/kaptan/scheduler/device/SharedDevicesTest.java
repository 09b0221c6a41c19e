package dev.kaptan.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.model.NodeDescription;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class SharedDevicesTest {

    private static final NodeDescription A = TestNodes.labelled("a", Map.of());
    private static final String TOO_FEW = "cannot allocate all claims";

    private static DeviceFixtures link(String policy) {
        return new DeviceFixtures()
                .deviceClass("c", "{}")
                .slice(
                        "s",
                        1,
                        1,
                        "nodeName: a, devices: [{name: d, allowMultipleAllocations: true, capacity: {m: {value: 10Gi, requestPolicy: %s}}}]"
                                .formatted(policy));
    }

    private static String request(String name, String amount) {
        return "{name: %s, exactly: {deviceClassName: c, capacity: {requests: {%s}}}}"
                .formatted(name, amount.isEmpty() ? "" : "m: " + amount);
    }

    private static String claim(String... requests) {
        return "{requests: [" + String.join(", ", requests) + "]}";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    null                                                      | ''     | 10Gi
                    null                                                      | 3Gi    | 3Gi
                    {default: 2Gi, validValues: [2Gi, 4Gi]}                   | ''     | 2Gi
                    {default: 2Gi, validValues: [2Gi, 4Gi]}                   | 3Gi    | 4Gi
                    {default: 2Gi, validValues: [2Gi, 4Gi]}                   | 5Gi    |
                    {default: 1Gi, validRange: {min: 1Gi, step: 2Gi}}         | 1Mi    | 1Gi
                    {default: 1Gi, validRange: {min: 1Gi, step: 2Gi}}         | 3073Mi | 5Gi
                    {default: 1Gi, validRange: {min: 1Gi, step: 2Gi}}         | 10Gi   |
                    {default: 1Gi, validRange: {min: 1Gi, max: 2Gi}}          | 3Gi    |
                    {default: 100m, validRange: {min: 100m, step: 100m}}      | 250m   | 300m
                    """)
    void aShareConsumesWhatThePolicyMakesOfTheRequest(
            String policy, String requested, String consumed) {
        var devices = link(policy);
        var claim = claim(request("r", requested));

        if (consumed == null) {
            assertThat(devices.names(A, claim)).isEqualTo(TOO_FEW);
        } else {
            var result =
                    devices.allocate(A, DeviceFixtures.claim(claim))
                            .getFirst()
                            .getDevices()
                            .getResults()
                            .getFirst();
            assertThat(result.getConsumedCapacity().get("m")).hasToString(consumed);
            assertThat(result.getShareID()).isNotEmpty();
        }
    }

    @Test
    void sharesOfAllClaimsTogetherStayWithinTheCapacity() {
        var devices = link("null");
        var two = claim(request("r", "4Gi"), request("s", "4Gi"));
        assertThat(devices.names(A, two)).isEqualTo("d d");
        assertThat(devices.names(A, claim(request("r", "4Gi"), request("s", "7Gi"))))
                .isEqualTo(TOO_FEW);

        var allocation = devices.allocate(A, DeviceFixtures.claim(two)).getFirst();
        var written =
                DeviceFixtures.claim(two)
                        .edit()
                        .editMetadata()
                        .withUid("u")
                        .endMetadata()
                        .withNewStatus()
                        .withAllocation(allocation)
                        .endStatus()
                        .build();
        assertThat(AllocatedDeviceTracker.exclusiveDevices(allocation)).isEmpty();
        devices.shares.hold("u", allocation);
        assertThat(devices.names(A, claim(request("r", "3Gi")))).isEqualTo(TOO_FEW);
        devices.shares.added(written);
        assertThat(devices.names(A, claim(request("r", "2Gi")))).as("counted once").isEqualTo("d");
        devices.shares.release("u");
        assertThat(devices.names(A, claim(request("r", "3Gi")))).isEqualTo(TOO_FEW);
        devices.shares.deleted(written);
        assertThat(devices.names(A, claim(request("r", "")))).isEqualTo("d");
    }

    @Test
    void onlyTheFirstShareConsumesCounters() {
        var devices =
                new DeviceFixtures()
                        .deviceClass("c", "{}")
                        .slice(
                                "s",
                                1,
                                1,
                                """
                                nodeName: a, sharedCounters: [{name: set, counters: {n: {value: 1}}}], devices: [
                                  {name: d, allowMultipleAllocations: true, capacity: {m: {value: 2}}, consumesCounters: [{counterSet: set, counters: {n: {value: 1}}}]},
                                  {name: e, capacity: {m: {value: 2}}, consumesCounters: [{counterSet: set, counters: {n: {value: 1}}}]}]
                                """);
        var one = claim(request("r", "1"));

        assertThat(devices.names(A, claim(request("r", "1"), request("s", "1")))).isEqualTo("d d");
        devices.shares.hold("u", devices.allocate(A, DeviceFixtures.claim(one)).getFirst());
        assertThat(devices.names(A, one)).isEqualTo("d");
        assertThat(devices.names(A, claim(request("r", "2")))).isEqualTo(TOO_FEW);
    }
}
