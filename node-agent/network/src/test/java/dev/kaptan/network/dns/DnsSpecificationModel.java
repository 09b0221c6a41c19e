package dev.kaptan.network.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A reference model of version 1.1.0 of Kubernetes' "DNS-Based Service Discovery" that lists every
 * name. It reads Pods, whereas the real zone reads EndpointSlices.
 */
final class DnsSpecificationModel {

    private static final String DOMAIN = "cluster.local.";

    /**
     * Record data by name and type. A name without records has an empty answer, and absent names do
     * not exist.
     */
    final Map<String, Map<String, Set<String>>> names = new TreeMap<>();

    /**
     * @param pods the Pods, keyed by the namespace and name of the Service that selects them
     */
    DnsSpecificationModel(List<Service> services, Map<String, List<RandomZone.Backend>> pods) {
        exists(DOMAIN);
        exists("svc." + DOMAIN);
        exists("pod." + DOMAIN);
        for (var service : services) {
            var namespace = service.getMetadata().getNamespace();
            exists(namespace + ".svc." + DOMAIN);
            var name = service.getMetadata().getName();
            var own = "%s.%s.svc.%s".formatted(name, namespace, DOMAIN);
            var ready =
                    pods.getOrDefault(namespace + "/" + name, List.of()).stream()
                            .filter(pod -> pod.ready() || publishesAll(service))
                            .toList();
            if ("ExternalName".equals(service.getSpec().getType())) {
                add(own, "CNAME", service.getSpec().getExternalName() + ".");
            } else if ("None".equals(service.getSpec().getClusterIP())) {
                ready.forEach(pod -> ofEndpoint(own, own, service, pod));
            } else {
                ofAddress(own, service);
            }
            if (!"ExternalName".equals(service.getSpec().getType())) {
                for (var pod : ready) {
                    var itself = pod.label() + "." + own;
                    ofEndpoint(itself, own, service, pod);
                    add(reverse(pod.address()), "PTR", itself);
                }
            }
        }
    }

    private static boolean publishesAll(Service service) {
        return Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
    }

    private void ofAddress(String own, Service service) {
        var address = service.getSpec().getClusterIP();
        add(own, "A", address);
        add(reverse(address), "PTR", own);
        for (var port : service.getSpec().getPorts()) {
            var server = "0 100 %d %s".formatted(port.getPort(), own);
            add(own, "SRV", server);
            ofPort(own, port, address, server);
        }
    }

    /**
     * CoreDNS adds the addresses of SRV targets to the response, and returns all ports for every
     * name.
     */
    private void ofEndpoint(String at, String own, Service service, RandomZone.Backend pod) {
        add(at, "A", pod.address());
        for (var port : service.getSpec().getPorts()) {
            var server =
                    "0 100 %d %s.%s".formatted(port.getTargetPort().getIntVal(), pod.label(), own);
            add(at, "SRV", server);
            if (at.equals(own)) {
                ofPort(own, port, pod.address(), server);
            }
        }
    }

    private void ofPort(String own, ServicePort port, String address, String server) {
        if (port.getName() != null) {
            var name = "_%s._%s.%s".formatted(port.getName(), port.getProtocol(), own);
            add(name, "SRV", server);
            add(name, "A", address);
        }
    }

    private static String reverse(String address) {
        return String.join(".", List.of(address.split("\\.")).reversed()) + ".in-addr.arpa.";
    }

    private Map<String, Set<String>> exists(String name) {
        return names.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new TreeMap<>());
    }

    private void add(String name, String type, String data) {
        exists(name).computeIfAbsent(type, _ -> new TreeSet<>()).add(data);
    }

    /** Returns the expected answer. A CNAME answers a question of any type. */
    List<String> answer(String name, String type) {
        var records = names.getOrDefault(name, Map.of());
        var all = new ArrayList<>(records.getOrDefault(type, Set.of()));
        if (!type.equals("CNAME")) {
            all.addAll(records.getOrDefault("CNAME", Set.of()));
        }
        return all;
    }
}
