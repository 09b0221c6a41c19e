package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.Collections;
import java.util.Set;

/**
 * Verifies that device selectors are compiled on write, and that admin access to devices is
 * restricted.
 */
class DeviceRequestAdmissionTest {

    private static final String CLAIMS =
            "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
    private static final String ADMIN =
            """
            {"metadata": {"name": "look"}, "spec": {"devices": {"requests":
              [{"name": "r", "exactly": {"deviceClassName": "c", "allocationMode": "All", "adminAccess": true}}]}}}
            """;

    private final Clock clock = Clock.systemUTC();
    private final TestServer cluster =
            new TestServer(
                    clock,
                    new InMemoryKeyValueStore(clock),
                    new AdmissionConfig(Set.of(), Set.of(), PodSecurityConfig.PRIVILEGED));

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String deviceClass(String expression) {
        return "{\"metadata\": {\"name\": \"c\"}, \"spec\": {\"selectors\": [{\"cel\": {\"expression\": \"%s\"}}]}}"
                .formatted(expression);
    }

    @Test
    void rejectsSelectorsThatDoNotCompileOrCostTooMuch() {
        var classes = "/apis/resource.k8s.io/v1/deviceclasses";
        assertThat(cluster.failure(call("POST", classes, deviceClass("device.size"))))
                .hasMessageContaining("spec.selectors[0].cel.expression: Invalid value")
                .hasMessageContaining("undefined field 'size'");
        var loop = "device.attributes.all(a, %s)";
        var nested = loop.formatted(loop.formatted(loop.formatted(loop.formatted("a != ''"))));
        assertThat(cluster.failure(call("POST", classes, deviceClass(nested))))
                .hasMessageContaining(
                        "spec.selectors[0].cel.expression: Forbidden: too complex, exceeds cost"
                                + " limit");
        cluster.post(classes, deviceClass("device.driver == 'd'"));
    }

    /** The scheduler compares every device with every rule of a claim. */
    @Test
    void rejectsClaimsWithMoreRulesThanUpstreamAllows() {
        var rules = Collections.nCopies(33, "{\"matchAttribute\": \"d.example.com/x\"}");
        var claim =
                "{\"metadata\": {\"name\": \"c\"}, \"spec\": {\"devices\": {\"constraints\": %s}}}";
        assertThat(cluster.failure(call("POST", CLAIMS, claim.formatted(rules))))
                .hasMessageContaining(
                        "spec.devices.constraints: Too many: 33: must have at most 32 items");
        cluster.post(CLAIMS, claim.formatted(rules.subList(0, 32)));
    }

    @Test
    void allowsAdminAccessOnlyInLabelledNamespaces() {
        assertThat(cluster.failure(call("POST", CLAIMS, ADMIN)))
                .hasMessageContaining(
                        "spec.devices.requests[0].adminAccess: Forbidden: admin access to devices"
                                + " requires the `resource.kubernetes.io/admin-access: true` label"
                                + " on the containing namespace");
        cluster.merge(
                "/api/v1/namespaces/default",
                "{\"metadata\": {\"labels\": {\"resource.kubernetes.io/admin-access\":"
                        + " \"true\"}}}");
        // A list at the current version brings the cache of labels up to date.
        cluster.get("/api/v1/namespaces");
        cluster.post(CLAIMS, ADMIN);
    }
}
