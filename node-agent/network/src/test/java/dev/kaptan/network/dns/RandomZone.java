package dev.kaptan.network.dns;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Random Services of every type with their Pods and EndpointSlices. */
final class RandomZone {

    static final List<String> NAMESPACES = List.of("default", "shop");
    static final List<String> NAMES = List.of("web", "db", "pod", "svc", "a-1");

    /** A Pod behind a Service. */
    record Backend(String host, String address, boolean ready) {
        String label() {
            return host == null ? address.replace('.', '-') : host;
        }
    }

    private final SplittableRandom random;
    final List<Service> services = new ArrayList<>();
    final List<EndpointSlice> slices = new ArrayList<>();
    final Map<String, List<Backend>> pods = new HashMap<>();
    private int addresses;

    RandomZone(long seed) {
        random = new SplittableRandom(seed);
        for (var namespace : NAMESPACES) {
            for (var name : NAMES) {
                if (random.nextInt(3) > 0) {
                    add(namespace, name);
                }
            }
        }
    }

    private void add(String namespace, String name) {
        var service = service(namespace, name);
        services.add(service);
        var backends = new ArrayList<Backend>();
        for (int i = random.nextInt(4); i > 0; i--) {
            var host = random.nextBoolean() ? name + "-" + random.nextInt(3) : null;
            backends.add(new Backend(host, "10.244.0." + ++addresses, random.nextInt(3) > 0));
        }
        if (!"ExternalName".equals(service.getSpec().getType())) {
            pods.put(namespace + "/" + name, backends);
            // Several slices per Service, plus one of the other IP family, which gets no DNS
            // records.
            int cut = random.nextInt(backends.size() + 1);
            slices.add(slice(service, backends.subList(0, cut)));
            slices.add(slice(service, backends.subList(cut, backends.size())));
            var other = slice(service, List.of(new Backend(null, "fd00::1", true)));
            other.setAddressType("IPv6");
            slices.add(other);
        }
    }

    private Service service(String namespace, String name) {
        var service =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withPublishNotReadyAddresses(random.nextBoolean() ? true : null)
                        .endSpec()
                        .build();
        var spec = service.getSpec();
        int kind = random.nextInt(5);
        if (kind == 0) {
            spec.setType("ExternalName");
            spec.setExternalName("www.example.com");
            return service;
        }
        spec.setClusterIP(kind < 3 ? "None" : "10.96.0." + ++addresses);
        int ports = random.nextInt(kind < 3 ? 0 : 1, 4);
        for (int i = 0; i < ports; i++) {
            spec.getPorts()
                    .add(
                            new ServicePortBuilder()
                                    .withName(ports == 1 ? null : i == 0 ? "http" : "dns")
                                    .withProtocol(i == 1 ? "UDP" : "TCP")
                                    .withPort(80 + i)
                                    .withTargetPort(new IntOrString(8080 + i))
                                    .build());
        }
        return service;
    }

    private static EndpointSlice slice(Service service, List<Backend> backends) {
        boolean all = Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
        var slice =
                new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace(service.getMetadata().getNamespace())
                        .addToLabels("kubernetes.io/service-name", service.getMetadata().getName())
                        .endMetadata()
                        .withAddressType("IPv4");
        for (var pod : backends) {
            slice.addNewEndpoint()
                    .withAddresses(pod.address())
                    .withHostname(pod.host())
                    .withNewConditions()
                    .withReady(all || pod.ready())
                    .endConditions()
                    .endEndpoint();
        }
        for (var port : service.getSpec().getPorts()) {
            slice.addNewPort()
                    .withName(port.getName())
                    .withProtocol(port.getProtocol())
                    .withPort(port.getTargetPort().getIntVal())
                    .endPort();
        }
        return slice.build();
    }
}
