package dev.kaptan.network.dns;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.proxy.EndpointSliceIndex;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The DNS zone of the cluster domain. Implements version 1.1.0 of Kubernetes' "DNS-Based Service
 * Discovery" and follows CoreDNS where that is unspecified. Has no side effects.
 */
final class ClusterZone {

    /** The TTL of cluster records in seconds, as in CoreDNS. */
    static final long TTL = 5;

    private static final Pattern DASHED_ADDRESS =
            Pattern.compile("(25[0-5]|2[0-4]\\d|1?\\d?\\d)(-(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

    private final Name domain;
    private final ServiceLookup services;

    ClusterZone(String domain, ServiceLookup services) {
        this.domain = name(domain + ".");
        this.services = services;
    }

    Name domain() {
        return domain;
    }

    boolean has(Name name) {
        return name.subdomain(domain);
    }

    /** Returns all records of a name, or null if the name does not exist. */
    @Nullable List<Record> records(Name name) {
        var labels = labels(name.relativize(domain));
        return switch (labels.isEmpty() ? "" : labels.removeLast()) {
            case "" -> List.of();
            case "svc" -> serviceRecords(name, labels);
            case "pod" -> podRecords(name, labels);
            default -> null;
        };
    }

    private static List<String> labels(Name relative) {
        var labels = new ArrayList<String>();
        for (int i = 0; i < relative.labels(); i++) {
            labels.add(relative.getLabelString(i).toLowerCase(Locale.ROOT));
        }
        labels.remove("@");
        return labels;
    }

    private @Nullable List<Record> serviceRecords(Name name, List<String> labels) {
        if (labels.isEmpty()) {
            return List.of();
        }
        var namespace = labels.removeLast();
        if (labels.isEmpty()) {
            return services.hasNamespace(namespace) ? List.of() : null;
        }
        var service = services.find(namespace, labels.removeLast());
        return service == null ? null : new ServiceRecords(name, service).records(labels);
    }

    /**
     * Resolves names like {@code 10-244-0-3.default.pod.cluster.local} without checking that the
     * Pod exists.
     */
    private static @Nullable List<Record> podRecords(Name name, List<String> labels) {
        if (labels.size() < 2) {
            return List.of();
        }
        return labels.size() == 2 && DASHED_ADDRESS.matcher(labels.getFirst()).matches()
                ? List.of(address(name, labels.getFirst().replace('-', '.')))
                : null;
    }

    /** Returns the PTR records of an address, or an empty list if it belongs to no Service. */
    List<Record> ptrRecords(Name reverse, String address) {
        var names =
                Stream.concat(
                        services.withAddress(address).stream().map(this::nameOf),
                        services.withEndpoint(address).stream()
                                .flatMap(slice -> {
                                    var owner = EndpointSliceIndex.serviceOf(slice);
                                    var service =
                                            owner == null
                                                    ? null
                                                    : services.find(
                                                            owner.requiredNamespace(),
                                                            owner.name());
                                    return service == null
                                            ? Stream.of()
                                            : HeadlessEndpoint.of(List.of(slice))
                                                    .filter(headlessEndpoint ->
                                                            headlessEndpoint
                                                                    .address()
                                                                    .equals(address))
                                                    .map(headlessEndpoint ->
                                                            subdomain(
                                                                    headlessEndpoint.label(),
                                                                    nameOf(service)));
                                }));
        return names.distinct()
                .<Record>map(target -> new PTRRecord(reverse, DClass.IN, TTL, target))
                .toList();
    }

    private Name nameOf(Service service) {
        var metadata = service.getMetadata();
        return name("%s.%s.svc.%s".formatted(metadata.getName(), metadata.getNamespace(), domain));
    }

    private static Name subdomain(String label, Name parent) {
        return name(label + "." + parent);
    }

    private static Name name(String text) {
        try {
            return Name.fromString(text);
        } catch (TextParseException e) {
            throw new IllegalArgumentException(text + " is not a DNS name", e);
        }
    }

    private static Record address(Name name, String address) {
        try {
            return new ARecord(name, DClass.IN, TTL, InetAddress.getByName(address));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(address + " is not an IP address", e);
        }
    }

    /** Builds the DNS records of one Service. */
    private final class ServiceRecords {

        private final Name queryName;
        private final Service service;
        private final Name own;

        ServiceRecords(Name queryName, Service service) {
            this.queryName = queryName;
            this.service = service;
            this.own = nameOf(service);
        }

        @Nullable List<Record> records(List<String> labels) {
            if ("ExternalName".equals(service.getSpec().getType())) {
                return labels.isEmpty() ? List.of(alias()) : null;
            }
            if (labels.isEmpty()) {
                return existing(records(null, null, null));
            }
            if (labels.size() == 1) {
                return existing(records(labels.getFirst(), null, null));
            }
            return labels.size() == 2
                            && labels.getFirst().startsWith("_")
                            && labels.getLast().startsWith("_")
                    ? existing(
                            records(
                                    null,
                                    labels.getFirst().substring(1),
                                    labels.getLast().substring(1)))
                    : null;
        }

        private @Nullable List<Record> existing(List<Record> records) {
            return records.isEmpty() ? null : records;
        }

        private Record alias() {
            var target = service.getSpec().getExternalName();
            return new CNAMERecord(
                    queryName, DClass.IN, TTL, name(target.endsWith(".") ? target : target + "."));
        }

        private List<Record> records(
                @Nullable String member, @Nullable String port, @Nullable String protocol) {
            var address = service.getSpec().getClusterIP();
            if (address != null && address.contains(".") && member == null) {
                return clusterIpRecords(address, port, protocol);
            }
            return HeadlessEndpoint.of(services.slicesOf(service))
                    .filter(each -> member == null || each.label().equalsIgnoreCase(member))
                    .flatMap(each -> endpointRecords(each, port, protocol))
                    .distinct()
                    .toList();
        }

        private List<Record> clusterIpRecords(
                String address, @Nullable String port, @Nullable String protocol) {
            var records = new ArrayList<Record>();
            for (ServicePort each : service.getSpec().getPorts()) {
                if (matchesPort(each.getName(), each.getProtocol(), port, protocol)) {
                    records.add(srvRecord(each.getPort(), own));
                }
            }
            if (!records.isEmpty()) {
                records.add(address(queryName, address));
            }
            return records;
        }

        private Stream<Record> endpointRecords(
                HeadlessEndpoint headlessEndpoint,
                @Nullable String port,
                @Nullable String protocol) {
            var servers =
                    headlessEndpoint.ports().stream()
                            .filter(each ->
                                    matchesPort(each.getName(), each.getProtocol(), port, protocol))
                            .filter(each -> each.getPort() != null)
                            .map(each ->
                                    srvRecord(
                                            each.getPort(),
                                            subdomain(headlessEndpoint.label(), own)))
                            .toList();
            return port != null && servers.isEmpty()
                    ? Stream.of()
                    : Stream.concat(
                            servers.stream(),
                            Stream.of(address(queryName, headlessEndpoint.address())));
        }

        private Record srvRecord(int port, Name target) {
            return new SRVRecord(queryName, DClass.IN, TTL, 0, 100, port, target);
        }

        private static boolean matchesPort(
                @Nullable String name,
                @Nullable String protocol,
                @Nullable String desiredName,
                @Nullable String desiredProtocol) {
            return desiredName == null
                    || (desiredName.equalsIgnoreCase(name)
                            && requireNonNullElse(protocol, "TCP")
                                    .equalsIgnoreCase(desiredProtocol));
        }
    }
}
