package dev.kaptan.standalone.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.helpers.net.IpPrefix;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

class PortPlannerTest {

    private final PortPlanner planner = new PortPlanner(true, port -> port, false);

    private final PortPlanner withoutRoot =
            new PortPlanner(true, port -> port < 1024 ? port + 8000 : port, true);

    /** A lower number is an older Service. */
    private static Service service(int number, String type, ServicePort... ports) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("n")
                .withName("s" + number)
                .withCreationTimestamp("2026-01-01T00:00:%02dZ".formatted(number))
                .endMetadata()
                .withNewSpec()
                .withType(type)
                .withClusterIP("10.96.0." + number)
                .withPorts(ports)
                .endSpec()
                .build();
    }

    private static ServicePort port(String protocol, int port, Integer nodePort) {
        return new ServicePortBuilder()
                .withProtocol(protocol)
                .withPort(port)
                .withNodePort(nodePort)
                .build();
    }

    private static List<String> granted(List<PortPlanner.Claim> claims) {
        return claims.stream()
                .filter(claim -> claim.refusal() == null)
                .map(claim -> claim.forward().key())
                .toList();
    }

    @Test
    void aLoadBalancerGetsItsPortAndANodePortServiceItsNodePort() {
        var services =
                List.of(
                        service(1, "LoadBalancer", port("TCP", 53, 30001), port("UDP", 53, 30001)),
                        service(2, "NodePort", port("TCP", 80, 30002)),
                        service(3, "ClusterIP", port("TCP", 81, null)));

        assertThat(granted(planner.plan(services, Set.of())))
                .containsExactly(
                        "53/TCP 10.96.0.1:53", "53/UDP 10.96.0.1:53", "30002/TCP 10.96.0.2:80");
    }

    @Test
    void thePortsOfALoadBalancerHaveTheSourceRangesOfItsFieldOrAnnotation() {
        var field = service(1, "LoadBalancer", port("TCP", 5001, 30001));
        field.getSpec().setLoadBalancerSourceRanges(List.of(" 10.0.0.0/8"));
        var annotated = service(2, "LoadBalancer", port("TCP", 5002, null));
        annotated
                .getMetadata()
                .setAnnotations(
                        Map.of(
                                "service.beta.kubernetes.io/load-balancer-source-ranges",
                                "10.0.0.0/8, 127.0.0.0/8"));

        assertThat(granted(withoutRoot.plan(List.of(field, annotated), Set.of())))
                .containsExactly(
                        "127.96.0.1:5001/TCP 10.96.0.1:5001 from 10.0.0.0/8",
                        "5001/TCP 10.96.0.1:5001 from 10.0.0.0/8",
                        "30001/TCP 10.96.0.1:5001",
                        "127.96.0.2:5002/TCP 10.96.0.2:5002 from 10.0.0.0/8,127.0.0.0/8",
                        "5002/TCP 10.96.0.2:5002 from 10.0.0.0/8,127.0.0.0/8");
        assertThat(planner.plan(List.of(field, annotated), Set.of()))
                .extracting(claim -> claim.forward().admitsEveryClient())
                .containsExactly(false, true);
    }

    @Test
    void aPortLeadsToTheIpv4ClusterIp() {
        var dual = service(1, "NodePort", port("TCP", 80, 30001));
        dual.getSpec().setClusterIP("fd00::1");
        dual.getSpec().setClusterIPs(List.of("fd00::1", "10.96.0.1"));
        var single = service(2, "NodePort", port("TCP", 80, 30002));
        single.getSpec().setClusterIP("fd00::2");

        var claims = planner.plan(List.of(dual, single), Set.of());

        assertThat(granted(claims)).containsExactly("30001/TCP 10.96.0.1:80");
        assertThat(claims.getLast().refusal()).contains("no IPv4 cluster IP");
    }

    @Test
    void theLoadBalancerOfAnotherControllerGetsOnlyItsNodePort() {
        var plain = service(1, "LoadBalancer", port("TCP", 80, 30001));
        var withClass =
                new ServiceBuilder(plain)
                        .editSpec()
                        .withLoadBalancerClass("example.com/lb")
                        .endSpec()
                        .build();

        assertThat(granted(planner.plan(List.of(withClass), Set.of())))
                .containsExactly("30001/TCP 10.96.0.1:80");
        assertThat(
                        granted(
                                new PortPlanner(false, port -> port, false)
                                        .plan(List.of(plain), Set.of())))
                .containsExactly("30001/TCP 10.96.0.1:80");
    }

    @Test
    void theOldestServiceWinsAPortUnlessAnotherHasItAlready() {
        var services =
                List.of(
                        service(2, "LoadBalancer", port("TCP", 80, null)),
                        service(1, "LoadBalancer", port("TCP", 80, null)));

        assertThat(planner.plan(services, Set.of()))
                .extracting(PortPlanner.Claim::refusal)
                .containsExactly(null, "the Service n/s1 uses it");
        assertThat(granted(planner.plan(services, Set.of("80/TCP 10.96.0.2:80"))))
                .containsExactly("80/TCP 10.96.0.2:80");
    }

    @Test
    void aServiceWithManyPortsLeavesRoomForOthers() {
        var many =
                IntStream.rangeClosed(1, 1000)
                        .mapToObj(number -> port("TCP", number, null))
                        .toArray(ServicePort[]::new);
        var services =
                List.of(
                        service(1, "LoadBalancer", many),
                        service(2, "LoadBalancer", port("TCP", 900, null)));

        assertThat(granted(planner.plan(services, Set.of())))
                .hasSize(PortPlanner.MAX_PER_SERVICE + 1)
                .contains("900/TCP 10.96.0.2:900");
    }

    @Test
    void aPortAndItsNodePortCountAsOne() {
        var ports =
                IntStream.rangeClosed(1, PortPlanner.MAX_PER_SERVICE + 1)
                        .mapToObj(number -> port("TCP", 2000 + number, 30_000 + number))
                        .toArray(ServicePort[]::new);

        assertThat(withoutRoot.plan(List.of(service(1, "LoadBalancer", ports)), Set.of()))
                .filteredOn(claim -> claim.refusal() != null)
                .extracting(claim -> claim.forward().servicePort())
                .containsExactly(2021, 2021, 2021);
    }

    @Test
    void sctpIsRefusedWithAReason() {
        assertThat(planner.plan(List.of(service(1, "NodePort", port("SCTP", 9, 30009))), Set.of()))
                .extracting(PortPlanner.Claim::refusal)
                .containsExactly("only TCP and UDP are supported");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false",
        "127.96.0.1, false",
        "10.97.0.1, false",
        "192.0.2.240, true",
        ", true"
    })
    void recognizesTheAddressOfAnotherLoadBalancer(String ip, boolean expected) {
        var service =
                new ServiceBuilder()
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .addNewIngress()
                        .withIp(ip)
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build();
        assertThat(PortPlanner.hasAddressOfAnother(service, IpPrefix.parseIpv4("10.97.0.0/16")))
                .isEqualTo(expected);
    }

    @Test
    void withoutRootEachLoadBalancerHasAllPortsAtItsOwnAddress() {
        var services =
                List.of(
                        service(1, "LoadBalancer", port("TCP", 80, 30001)),
                        service(2, "LoadBalancer", port("TCP", 8080, 30002)));

        assertThat(granted(withoutRoot.plan(services, Set.of())))
                .containsExactly(
                        "127.96.0.1:8080/TCP 10.96.0.1:80",
                        "8080/TCP 10.96.0.1:80",
                        "30001/TCP 10.96.0.1:80",
                        "127.96.0.2:8080/TCP 10.96.0.2:8080",
                        "30002/TCP 10.96.0.2:8080");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void everyClusterIpGivesAnAddressOfItsOwnThatCanBeBound() throws IOException {
        var service = service(1, "LoadBalancer", port("TCP", 80, null));
        var addresses = new HashSet<String>();
        for (var prefix : List.of("10.96.0.", "10.96.255.", "10.97.0.", "10.111.255.")) {
            for (int last = 0; last <= 255; last++) {
                service.getSpec().setClusterIP(prefix + last);
                var address = withoutRoot.balancerPortsOf(service).getFirst().hostAddress();
                assertThat(addresses.add(address)).as(address).isTrue();
                try (var socket = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
                    socket.bind(new InetSocketAddress(address, 0));
                }
            }
        }
    }

    @Test
    void aMovedPortNeverHidesAnotherOfItsService() {
        var both = service(1, "LoadBalancer", port("TCP", 80, null), port("TCP", 8080, null));

        assertThat(granted(withoutRoot.plan(List.of(both), Set.of())))
                .containsExactly("127.96.0.1:8080/TCP 10.96.0.1:8080", "8080/TCP 10.96.0.1:8080");
    }

    @Test
    void ingressesTakeLocalhostOnlyFromAServiceThatHasAnotherAddress() {
        var ingresses = service(2, "LoadBalancer", port("TCP", 80, null));
        ingresses.getMetadata().setNamespace(IngressController.SERVICE.namespace());
        ingresses.getMetadata().setName(IngressController.SERVICE.name());
        var services = List.of(service(1, "LoadBalancer", port("TCP", 80, null)), ingresses);

        assertThat(granted(withoutRoot.plan(services, Set.of("8080/TCP 10.96.0.1:80"))))
                .containsExactlyInAnyOrder(
                        "8080/TCP 10.96.0.2:80",
                        "127.96.0.2:8080/TCP 10.96.0.2:80",
                        "127.96.0.1:8080/TCP 10.96.0.1:80");
        assertThat(granted(planner.plan(services, Set.of("80/TCP 10.96.0.1:80"))))
                .containsExactly("80/TCP 10.96.0.1:80");

        ingresses.getSpec().setPorts(List.of(port("TCP", 30003, null)));
        var withNodePort = List.of(service(3, "NodePort", port("TCP", 80, 30003)), ingresses);
        assertThat(granted(withoutRoot.plan(withNodePort, Set.of("30003/TCP 10.96.0.3:80"))))
                .containsExactly("30003/TCP 10.96.0.3:80", "127.96.0.2:30003/TCP 10.96.0.2:30003");
    }
}
