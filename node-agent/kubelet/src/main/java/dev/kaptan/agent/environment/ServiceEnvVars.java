package dev.kaptan.agent.environment;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The environment variables that describe Services to a container: {@code NAME_SERVICE_HOST},
 * {@code NAME_SERVICE_PORT} and the legacy Docker link variables.
 */
public final class ServiceEnvVars {

    private ServiceEnvVars() {}

    /**
     * Returns the Service variables for a Pod. They cover the Services in its namespace, unless
     * {@code enableServiceLinks} is false. They also cover {@code default/kubernetes}, unless a
     * Service of that name in the Pod's namespace overrides it.
     */
    public static Map<String, String> of(Pod pod, Collection<Service> services) {
        var seen = new TreeMap<String, Service>();
        boolean links = !Boolean.FALSE.equals(pod.getSpec().getEnableServiceLinks());
        for (var service : services) {
            var name = service.getMetadata().getName();
            var namespace = service.getMetadata().getNamespace();
            if (!hasAddress(service)) {
                continue;
            }
            if (links && namespace.equals(pod.getMetadata().getNamespace())) {
                seen.put(name, service);
            } else if (name.equals("kubernetes") && namespace.equals("default")) {
                seen.putIfAbsent(name, service);
            }
        }
        var variables = new LinkedHashMap<String, String>();
        seen.values().forEach(service -> add(service, variables));
        return variables;
    }

    private static boolean hasAddress(Service service) {
        var ip = service.getSpec().getClusterIP();
        return ip != null
                && !ip.isEmpty()
                && !ip.equals("None")
                && !service.getSpec().getPorts().isEmpty();
    }

    private static void add(Service service, Map<String, String> variables) {
        var prefix = upper(service.getMetadata().getName());
        var host = service.getSpec().getClusterIP();
        var ports = service.getSpec().getPorts();
        variables.put(prefix + "_SERVICE_HOST", host);
        variables.put(prefix + "_SERVICE_PORT", ports.getFirst().getPort().toString());
        for (var port : ports) {
            if (port.getName() != null && !port.getName().isEmpty()) {
                variables.put(
                        prefix + "_SERVICE_PORT_" + upper(port.getName()),
                        port.getPort().toString());
            }
        }
        variables.put(prefix + "_PORT", url(host, ports.getFirst()));
        ports.forEach(port -> addLink(prefix, host, port, variables));
    }

    private static void addLink(
            String prefix, String host, ServicePort port, Map<String, String> variables) {
        var protocol = protocol(port);
        var name = prefix + "_PORT_" + port.getPort() + "_" + protocol;
        variables.put(name, url(host, port));
        variables.put(name + "_PROTO", protocol.toLowerCase(Locale.ROOT));
        variables.put(name + "_PORT", port.getPort().toString());
        variables.put(name + "_ADDR", host);
    }

    private static String url(String host, ServicePort port) {
        return "%s://%s:%d"
                .formatted(
                        protocol(port).toLowerCase(Locale.ROOT),
                        host.contains(":") ? "[" + host + "]" : host,
                        port.getPort());
    }

    private static String protocol(ServicePort port) {
        return port.getProtocol() == null ? "TCP" : port.getProtocol();
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
