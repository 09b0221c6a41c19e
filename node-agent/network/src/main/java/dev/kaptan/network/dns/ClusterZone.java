package dev.kaptan.network.dns;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.dns.ZoneEntry.Alias;
import dev.kaptan.network.dns.ZoneEntry.Server;
import dev.kaptan.network.proxy.EndpointSliceIndex;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The names in the cluster domain, as CoreDNS' {@code kubernetes} plugin derives them with {@code
 * pods insecure}. They include those of version 1.1.0 of Kubernetes' "DNS-Based Service Discovery".
 * Has no side effects.
 */
final class ClusterZone {

    /** Selects ports by the labels {@code _PORT._PROTOCOL}; an empty string matches all. */
    private record PortSelector(String name, String protocol) {

        static PortSelector of(List<String> labels) {
            return labels.size() == 2
                    ? new PortSelector(plain(labels.getFirst()), plain(labels.getLast()))
                    : new PortSelector("", "");
        }

        private static String plain(String label) {
            return label.startsWith("_") ? label.substring(1) : label;
        }

        boolean matches(@Nullable String portName, @Nullable String portProtocol) {
            return (name.isEmpty() || name.equalsIgnoreCase(portName))
                    && (protocol.isEmpty()
                            || protocol.equalsIgnoreCase(requireNonNullElse(portProtocol, "TCP")));
        }
    }

    private final Name domain;
    private final ServiceLookup services;

    ClusterZone(String domain, ServiceLookup services) {
        this.domain = DnsRecords.name(domain);
        this.services = services;
    }

    Name domain() {
        return domain;
    }

    boolean has(Name name) {
        return name.subdomain(domain);
    }

    /**
     * Returns the entries of a name in the zone: none for a name that only has names below it, and
     * null if the name does not exist.
     */
    @Nullable List<ZoneEntry> find(Name name) {
        var labels = labels(name);
        if (labels.isEmpty()) {
            return List.of();
        }
        var kind = labels.removeLast();
        if (!kind.equals("svc") && !kind.equals("pod")) {
            return null;
        }
        if (labels.isEmpty()) {
            return List.of();
        }
        var namespace = labels.removeLast();
        if (labels.isEmpty()) {
            return services.hasNamespace(namespace) ? List.of() : null;
        }
        var object = labels.removeLast();
        if (labels.size() > 2) {
            return null;
        }
        var entries =
                kind.equals("pod")
                        ? ofPod(namespace, object)
                        : ofService(namespace, object, labels);
        return entries.isEmpty() ? null : entries;
    }

    private List<String> labels(Name name) {
        var labels = new ArrayList<String>();
        for (int i = 0; i < name.labels() - domain.labels(); i++) {
            labels.add(name.getLabelString(i).toLowerCase(Locale.ROOT));
        }
        return labels;
    }

    /** Resolves a label such as {@code 10-244-0-3} without checking that the Pod exists. */
    private List<ZoneEntry> ofPod(String namespace, String label) {
        var ipv4 = DnsRecords.parseAddress(label.replace('-', '.'));
        var address = ipv4 == null ? DnsRecords.parseAddress(label.replace('-', ':')) : ipv4;
        return address == null || !services.hasNamespace(namespace)
                ? List.of()
                : List.of(new Server(name(label, namespace, "pod"), address, 0));
    }

    private List<ZoneEntry> ofService(String namespace, String name, List<String> below) {
        var service = services.find(namespace, name);
        if (service == null) {
            return List.of();
        }
        var spec = service.getSpec();
        if ("ExternalName".equals(spec.getType())) {
            return below.isEmpty() && DnsRecords.parseAddress(spec.getExternalName()) == null
                    ? List.of(new Alias(DnsRecords.name(spec.getExternalName())))
                    : List.of();
        }
        var clusterIps = DnsRecords.clusterIps(service);
        if (clusterIps.isEmpty() || below.size() == 1) {
            return services.slicesOf(service).stream()
                    .flatMap(slice -> ofEndpoints(service, slice, below))
                    .toList();
        }
        var ports = PortSelector.of(below);
        return spec.getPorts().stream()
                .filter(port -> ports.matches(port.getName(), port.getProtocol()))
                .<ZoneEntry>flatMap(port ->
                        clusterIps.stream()
                                .map(ip -> new Server(nameOf(service), ip, port.getPort())))
                .toList();
    }

    private Stream<ZoneEntry> ofEndpoints(
            Service service, EndpointSlice slice, List<String> below) {
        var selector = PortSelector.of(below);
        var all = requireNonNullElse(slice.getPorts(), List.<EndpointPort>of());
        var ports =
                (all.isEmpty() ? Stream.of(new EndpointPort()) : all.stream())
                        .filter(port -> selector.matches(port.getName(), port.getProtocol()))
                        .toList();
        var metadata = service.getMetadata();
        return ReadyEndpoint.of(slice)
                .filter(each -> below.size() != 1 || each.label().equalsIgnoreCase(below.get(0)))
                .flatMap(each -> {
                    var host =
                            name(each.label(), metadata.getName(), metadata.getNamespace(), "svc");
                    return ports.stream()
                            .map(port -> new Server(host, each.address(), port.getPort()));
                });
    }

    /**
     * Returns the names of an address: that of its Service, or one for each Service that has it as
     * an endpoint. Names with a Pod's hostname come first, because most clients use only one.
     */
    List<Name> namesOf(InetAddress address) {
        var owners = services.withAddress(address);
        if (!owners.isEmpty()) {
            return List.of(nameOf(owners.getFirst()));
        }
        var withHostname = new ArrayList<Name>();
        var others = new ArrayList<Name>();
        for (var slice : services.withEndpoint(address)) {
            var owner = EndpointSliceIndex.serviceOf(slice);
            if (owner != null) {
                ReadyEndpoint.of(slice)
                        .filter(each -> each.address().equals(address))
                        .forEach(each ->
                                (each.hasHostname() ? withHostname : others)
                                        .add(
                                                name(
                                                        each.label(),
                                                        owner.name(),
                                                        owner.requiredNamespace(),
                                                        "svc")));
            }
        }
        return Stream.concat(withHostname.stream().sorted(), others.stream().sorted())
                .distinct()
                .toList();
    }

    private Name nameOf(Service service) {
        return name(service.getMetadata().getName(), service.getMetadata().getNamespace(), "svc");
    }

    /** Returns the name that has these labels before the cluster domain. */
    Name name(String... labels) {
        return DnsRecords.name(String.join(".", labels) + "." + domain);
    }
}
