package dev.kaptan.controller.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.loadbalancer.LoadBalancerIpAllocator.Allocation;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

class LoadBalancerIpAllocatorTest {

    private final LoadBalancerIpAllocator addresses =
            new LoadBalancerIpAllocator(IpPrefix.parseOnePerFamily("10.97.0.0/29,fd00::/64"));

    private static Service service(String name, String type, String address) {
        var builder =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withUid(name)
                        .endMetadata()
                        .withNewSpec()
                        .withType(type)
                        .endSpec();
        return address == null
                ? builder.build()
                : builder.withNewStatus()
                        .withNewLoadBalancer()
                        .addNewIngress()
                        .withIp(address)
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build();
    }

    private Allocation plan(Service service, Service... others) {
        return addresses.plan(service, List.of(others), Map.of());
    }

    @Test
    void assignsTheFirstFreeAddress() {
        assertThat(plan(service("a", "LoadBalancer", null)))
                .isEqualTo(new Allocation.Assign(List.of("10.97.0.1")));
        assertThat(
                        addresses.plan(
                                service("a", "LoadBalancer", null),
                                List.of(service("b", "LoadBalancer", "10.97.0.1")),
                                Map.of("c", List.of("10.97.0.2"), "a", List.of("10.97.0.3"))))
                .isEqualTo(new Allocation.Assign(List.of("10.97.0.3")));
    }

    @Test
    void releasesTheAddressOfAServiceThatIsNoLongerALoadBalancer() {
        assertThat(plan(service("a", "ClusterIP", "10.97.0.1")))
                .isEqualTo(new Allocation.Release());
        assertThat(plan(service("a", "ClusterIP", null))).isEqualTo(new Allocation.NoChange());
    }

    @Test
    void yieldsToAnyOtherAddressButLoopback() {
        assertThat(plan(service("a", "LoadBalancer", "192.0.2.1")))
                .isEqualTo(new Allocation.Yield("192.0.2.1"));
        assertThat(plan(service("a", "LoadBalancer", "127.0.0.1")))
                .isEqualTo(new Allocation.Assign(List.of("10.97.0.1")));
    }

    @Test
    void ignoresServicesOfOtherControllers() {
        var foreign = service("a", "LoadBalancer", "10.97.0.1");
        foreign.getSpec().setLoadBalancerClass("example.com/metal");
        assertThat(plan(foreign)).isEqualTo(new Allocation.NoChange());
    }

    @Test
    void assignsTheRequestedAddressOrReportsWhyNot() {
        var service = service("a", "LoadBalancer", "10.97.0.1");
        service.getSpec().setLoadBalancerIP("10.97.0.4");
        assertThat(plan(service)).isEqualTo(new Allocation.Assign(List.of("10.97.0.4")));
        assertThat(plan(service, service("b", "LoadBalancer", "10.97.0.4")))
                .isEqualTo(new Allocation.Reject("10.97.0.4 belongs to another Service"));
        service.getSpec().setLoadBalancerIP("192.0.2.1");
        assertThat(plan(service))
                .isEqualTo(new Allocation.Reject("192.0.2.1 is not in the range 10.97.0.0/29"));
    }

    @Seeded
    @Test
    void executingAPlanLeavesNothingToPlan() {
        for (long seed = 0; seed < Seeds.count(500); seed++) {
            var random = new SplittableRandom(seed);
            var all = new ArrayList<Service>();
            for (int i = 0; i < 8; i++) {
                all.add(service("s" + i, random.nextBoolean() ? "LoadBalancer" : "NodePort", null));
            }
            for (int round = 0; round < 20; round++) {
                int index = random.nextInt(all.size());
                var name = "s" + index;
                var type = random.nextInt(3) > 0 ? "LoadBalancer" : "ClusterIP";
                var service = all.get(index);
                service.getSpec().setType(type);
                var next =
                        switch (addresses.plan(service, all, Map.of())) {
                            case Allocation.NoChange nothing -> service;
                            case Allocation.Yield other -> service;
                            case Allocation.Assign(var ips) -> service(name, type, ips.getFirst());
                            case Allocation.Release withdraw -> service(name, type, null);
                            case Allocation.Reject refuse -> service(name, "ClusterIP", null);
                        };
                all.set(index, next);
                assertThat(addresses.plan(next, all, Map.of()))
                        .as("seed " + seed)
                        .isEqualTo(new Allocation.NoChange());
                var given =
                        all.stream()
                                .map(addresses::assignedAddresses)
                                .flatMap(List::stream)
                                .toList();
                assertThat(new HashSet<>(given)).as("seed " + seed).hasSameSizeAs(given);
            }
        }
    }

    @Test
    void followsTheIpFamiliesOfAServiceAndKeepsItsAddress() {
        var service = service("a", "LoadBalancer", "10.97.0.4");
        service.getSpec().setIpFamilies(List.of("IPv4", "IPv6"));
        assertThat(plan(service, service("b", "LoadBalancer", "fd00::1")))
                .isEqualTo(new Allocation.Assign(List.of("10.97.0.4", "fd00::2")));

        service.getSpec().setLoadBalancerIP("fd00:0::9");
        assertThat(plan(service)).isEqualTo(new Allocation.Assign(List.of("10.97.0.4", "fd00::9")));

        service.getSpec().setIpFamilies(List.of("IPv6"));
        assertThat(plan(service)).isEqualTo(new Allocation.Assign(List.of("fd00::9")));
    }
}
