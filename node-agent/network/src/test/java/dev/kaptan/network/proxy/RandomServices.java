package dev.kaptan.network.proxy;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Random Services with any values that current or older API servers accept, including addresses of
 * other Services, Pods and the host.
 */
record RandomServices(SplittableRandom random) {

    static final int NAMES = 8;
    static final List<String> OUTSIDE =
            List.of(
                    "192.0.2.1",
                    "192.0.2.2",
                    "127.0.0.1",
                    "0.0.0.0",
                    "169.254.169.254",
                    "10.96.0.1",
                    "10.96.0.2",
                    "10.96.200.200",
                    "10.211.0.5",
                    "224.0.0.1",
                    "2001:db8::1");
    private static final List<String> PODS =
            List.of("10.211.0.1", "10.211.0.2", "10.211.0.3", "10.211.1.4", "127.0.0.1", "0.0.0.0");

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> List<T> some(List<T> all, int most) {
        return IntStream.range(0, random.nextInt(most + 1))
                .mapToObj(i -> one(all))
                .distinct()
                .toList();
    }

    /**
     * @param number less than {@link #NAMES}; determines the Service's fixed name and cluster IP
     */
    Service service(int number) {
        var type = one(List.of("ClusterIP", "NodePort", "LoadBalancer"));
        var builder =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("n" + number % 3)
                        .withName("s" + number)
                        .withCreationTimestamp("2026-01-01T00:00:0" + (7 * number + 3) % 10 + "Z")
                        .endMetadata()
                        .withNewSpec()
                        .withType(type)
                        .withClusterIP("10.96.0." + (1 + number))
                        .withExternalIPs(some(OUTSIDE, 3))
                        .withLoadBalancerSourceRanges(
                                some(List.of("10.0.0.0/8", "10.1.0.0/16", "192.0.2.0/24"), 2))
                        .withExternalTrafficPolicy(one(List.of("Local", "Cluster")))
                        .withInternalTrafficPolicy(one(List.of("Local", "Cluster", "Cluster")))
                        .withSessionAffinity(one(List.of("ClientIP", "None", "None", "None")))
                        .withNewSessionAffinityConfig()
                        .withNewClientIP(one(List.of(1, 10_800)))
                        .endSessionAffinityConfig();
        for (int port : some(List.of(53, 80, 443), 3)) {
            builder.addNewPort()
                    .withName("p" + port)
                    .withProtocol(port == 53 ? "UDP" : "TCP")
                    .withPort(port)
                    .withNodePort(type.equals("ClusterIP") ? null : 30_000 + 10 * number + port % 7)
                    .endPort();
        }
        return builder.endSpec()
                .withNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp("10.97.0." + (1 + number))
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build();
    }

    List<EndpointSlice> slices(Service service) {
        var slice =
                new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace(service.getMetadata().getNamespace())
                        .withName(service.getMetadata().getName())
                        .endMetadata()
                        .withAddressType("IPv4")
                        .withEndpoints(endpoints());
        for (var port : service.getSpec().getPorts()) {
            slice.addNewPort()
                    .withName(port.getName())
                    .withProtocol(port.getProtocol())
                    .withPort(8_000 + port.getPort())
                    .endPort();
        }
        return List.of(slice.build());
    }

    private List<Endpoint> endpoints() {
        var all = new ArrayList<Endpoint>();
        for (var address : some(PODS, 4)) {
            boolean ready = random.nextInt(4) > 0;
            all.add(
                    new EndpointBuilder()
                            .withAddresses(address)
                            .withNodeName(address.startsWith("10.211.0") ? "node" : "other")
                            .withNewConditions()
                            .withReady(ready)
                            .withServing(true)
                            .withTerminating(!ready && random.nextBoolean())
                            .endConditions()
                            .build());
        }
        return all;
    }
}
