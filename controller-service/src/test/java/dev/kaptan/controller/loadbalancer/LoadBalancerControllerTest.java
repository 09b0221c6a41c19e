package dev.kaptan.controller.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.helpers.net.IpPrefix;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

/** Tests the built-in load balancer beside another one, such as MetalLB. */
class LoadBalancerControllerTest {
    @AutoClose private SimulatedCluster cluster;

    @BeforeEach
    void createService() throws Exception {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        context ->
                                new LoadBalancerController(
                                        IpPrefix.parseOnePerFamily("10.97.0.0/24"), context));
        cluster.apply(
                """
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {type: LoadBalancer, ports: [{port: 80}]}
                """);
    }

    private List<String> addresses() {
        return cluster
                .client
                .services()
                .inNamespace("default")
                .withName("web")
                .get()
                .getStatus()
                .getLoadBalancer()
                .getIngress()
                .stream()
                .map(LoadBalancerIngress::getIp)
                .toList();
    }

    private void replaceOurAddress(String ingress) {
        cluster.eventually("it has our address", this::addresses, List.of("10.97.0.1")::equals);
        cluster.client
                .services()
                .inNamespace("default")
                .withName("web")
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\":{\"loadBalancer\":{\"ingress\":" + ingress + "}}}");
    }

    private void awaitEvent(String text) {
        cluster.eventually(
                "an Event says " + text,
                () -> cluster.client.v1().events().inNamespace("default").list().getItems(),
                events -> events.stream().anyMatch(each -> each.getMessage().contains(text)));
    }

    @Test
    void theAddressOfAnotherControllerStays() {
        replaceOurAddress("[{\"ip\":\"192.0.2.240\"}]");
        awaitEvent("has assigned 192.0.2.240");
        assertThat(addresses()).containsExactly("192.0.2.240");
    }

    @Test
    void anAddressThatKeepsBeingRemovedIsNotAssignedForever() {
        for (int i = 0; i < 3; i++) {
            replaceOurAddress("null");
        }
        awaitEvent("keeps removing the address");
        assertThat(addresses()).isEmpty();
    }
}
