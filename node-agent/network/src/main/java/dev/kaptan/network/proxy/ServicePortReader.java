package dev.kaptan.network.proxy;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.meta.LoadBalancerSourceRanges;
import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the routing information for each port of a Service from the Service and its
 * EndpointSlices.
 */
final class ServicePortReader {

    /** kube-proxy ignores a Service that has one of these labels. */
    private static final List<String> IGNORED_LABELS =
            List.of("service.kubernetes.io/service-proxy-name", "service.kubernetes.io/headless");

    private static final String LOCAL = "Local";

    private static final int DNS = 53;

    /** The API server's default session affinity timeout (three hours). */
    private static final int DEFAULT_AFFINITY_SECONDS = 10_800;

    private static final int MAX_AFFINITY_SECONDS = 86_400;

    /** The API servers' Service, the only one that may have loopback endpoints. */
    static final ObjectKey KUBERNETES_SERVICE = new ObjectKey("default", "kubernetes");

    private static final Comparator<Service> OLDEST_FIRST =
            Comparator.comparing((Service each) ->
                            requireNonNullElse(each.getMetadata().getCreationTimestamp(), ""))
                    .thenComparing(each -> ObjectKey.of(each).toString());

    private final ProxySettings settings;
    private final TopologyHints topology;
    private final ExternalIpFilter external;
    private final Map<ObjectKey, HostProxyEndpoint> hostServers = new ConcurrentHashMap<>();
    private final HostPortAllocator hostPorts;

    ServicePortReader(ProxySettings settings, Supplier<String> zone) {
        this.settings = settings;
        this.hostPorts = new HostPortAllocator(settings.family(), HostPort::acceptsConnections);
        this.topology = new TopologyHints(settings.nodes(), zone);
        this.external =
                new ExternalIpFilter(
                        settings, () -> InterfaceAddresses.allOrEmpty(settings.family()));
    }

    /** Returns whether the host's DNS server or one of its HTTP proxies backs a Service. */
    boolean hasHostServer(Service service) {
        var dns = settings.dns();
        return hostServers.containsKey(ObjectKey.of(service))
                || (dns != null && dns.address().equals(service.getSpec().getClusterIP()));
    }

    /** Returns the external IPs that a Service specifies but may not use. */
    List<String> rejectedExternalIps(Service service) {
        var desired = addresses(service.getSpec().getExternalIPs(), null);
        var free = Set.copyOf(external.allowed(desired));
        return desired.stream().filter(address -> !free.contains(address)).toList();
    }

    /** Sets the HTTP proxy on this host that acts as the Service's endpoint. Null removes it. */
    void setHostProxy(ObjectKey service, @Nullable HostProxyEndpoint server) {
        if (server == null) {
            hostServers.remove(service);
        } else {
            hostServers.put(service, server);
        }
    }

    HostPortAllocator hostPorts() {
        return hostPorts;
    }

    /**
     * Allocates the host's ports to the proxies whose Services exist.
     *
     * @param listening from {@link HostListeningPorts#read}
     */
    HostPortAllocator.Allocation allocateHostPorts(
            Function<ObjectKey, @Nullable Service> services, Set<String> listening) {
        var proxies = new LinkedHashMap<ObjectKey, HostProxyEndpoint>();
        var claims = new HashMap<ObjectKey, AddressClaims>();
        hostServers.keySet().stream()
                .flatMap(key -> Stream.ofNullable(services.apply(key)))
                .sorted(OLDEST_FIRST)
                .forEach(service -> {
                    var key = ObjectKey.of(service);
                    proxies.put(key, server(key));
                    claims.put(key, ObjectClaims.of(service));
                });
        return hostPorts.allocate(proxies, key -> requireNonNull(claims.get(key)), listening);
    }

    /**
     * Returns the routing information for each port, or an empty list for a headless or
     * ExternalName Service.
     *
     * @param warnings receives a message for each of the {@link ServiceLimits} that the Service
     *     exceeds
     */
    List<ServicePortInfo> of(
            Service service, Collection<EndpointSlice> slices, Consumer<String> warnings) {
        var spec = service.getSpec();
        var addresses = addresses(spec.getClusterIPs(), spec.getClusterIP());
        var labels = service.getMetadata().getLabels();
        if (addresses.isEmpty()
                || (labels != null && IGNORED_LABELS.stream().anyMatch(labels::containsKey))) {
            return List.of();
        }
        var server = server(ObjectKey.of(service));
        var limits = new ServiceLimits(spec.getPorts().size());
        var externalFrontends = externalFrontends(service, limits, warnings);
        var endpoints =
                new ServiceEndpoints(
                        settings.family(),
                        slices,
                        topology,
                        ObjectKey.of(service).equals(KUBERNETES_SERVICE)
                                ? _ -> true
                                : IpAddresses::isRoutableUnicast);
        var truncated = new AtomicBoolean();
        var ports = new ArrayList<ServicePortInfo>();
        for (var port : spec.getPorts()) {
            var own =
                    endpoints.of(
                            port.getName(),
                            port.getProtocol(),
                            limits.endpointsPerPort(),
                            () -> truncated.set(true));
            var all = orHostServer(own, port, addresses, server);
            var protocol = ServiceEndpoints.protocol(port.getProtocol());
            var frontends =
                    externalFrontends.with(
                            hostPorts.addressesOf(ObjectKey.of(service), protocol, port.getPort()));
            ports.add(
                    new ServicePortInfo(
                            protocol,
                            port.getPort(),
                            requireNonNullElse(port.getNodePort(), 0),
                            addresses,
                            frontends.external(),
                            frontends.balancers(),
                            frontends.sourceRanges(),
                            LOCAL.equals(spec.getInternalTrafficPolicy()),
                            LOCAL.equals(spec.getExternalTrafficPolicy()),
                            affinity(spec),
                            all,
                            ProxyEndpoint.usable(
                                    all.stream().filter(each -> each.preferred() || !each.ready())),
                            settings.rewritesPackets()));
        }
        if (truncated.get()) {
            warnings.accept(limits.tooManyEndpoints());
        }
        return ports;
    }

    /** A Service's external IPs, load balancer IPs and source ranges. */
    private record ExternalFrontends(
            List<String> external, List<String> balancers, List<String> sourceRanges) {

        /** Adds the host's addresses at which a proxy is published, under its source ranges. */
        ExternalFrontends with(Stream<String> onHost) {
            return sourceRanges.isEmpty()
                    ? new ExternalFrontends(
                            Stream.concat(external.stream(), onHost).toList(),
                            balancers,
                            sourceRanges)
                    : new ExternalFrontends(
                            external,
                            Stream.concat(balancers.stream(), onHost).toList(),
                            sourceRanges);
        }
    }

    /**
     * Returns the external addresses that fit within the {@link ServiceLimits}. Load balancer IPs
     * take priority over external IPs.
     */
    private ExternalFrontends externalFrontends(
            Service service, ServiceLimits limits, Consumer<String> warnings) {
        var spec = service.getSpec();
        var ranges = LoadBalancerSourceRanges.of(service);
        var allBalancers = balancer(service);
        var allExternal = external.allowed(addresses(spec.getExternalIPs(), null));
        int each = 1 + ranges.size();
        int balancers = Math.min(allBalancers.size(), limits.addressesPerPort() / each);
        int others = Math.min(allExternal.size(), limits.addressesPerPort() - balancers * each);
        int desired = allBalancers.size() + allExternal.size();
        if (balancers + others < desired) {
            warnings.accept(limits.tooManyAddresses(balancers + others, desired));
        }
        return new ExternalFrontends(
                allExternal.subList(0, others), allBalancers.subList(0, balancers), ranges);
    }

    /**
     * Returns the health check port that this family's proxy serves, or 0. A wildcard socket serves
     * both families, so it belongs to the Service's first.
     */
    int healthCheckPort(Service service) {
        var spec = service.getSpec();
        var served =
                addresses(
                        settings.externalTraffic() ? null : spec.getClusterIPs(),
                        spec.getClusterIP());
        return served.isEmpty() ? 0 : requireNonNullElse(spec.getHealthCheckNodePort(), 0);
    }

    /** Returns the host proxy that acts as a Service's endpoint. */
    HostProxyEndpoint server(ObjectKey service) {
        return hostServers.getOrDefault(service, HostProxyEndpoint.NONE);
    }

    /** Returns whether a Service looks like that of an Ingress or Gateway and has no proxy yet. */
    boolean lacksHostProxy(Service service, Collection<EndpointSlice> slices) {
        var spec = service.getSpec();
        return isLoadBalancer(spec)
                && LOCAL.equals(spec.getExternalTrafficPolicy())
                && (spec.getSelector() == null || spec.getSelector().isEmpty())
                && slices.isEmpty()
                && !hostServers.containsKey(ObjectKey.of(service));
    }

    private List<ProxyEndpoint> orHostServer(
            List<ProxyEndpoint> endpoints,
            ServicePort port,
            List<String> addresses,
            HostProxyEndpoint server) {
        var dns = settings.dns();
        Integer listening =
                port.getPort() == DNS && dns != null && addresses.contains(dns.address())
                        ? Integer.valueOf(dns.port())
                        : ("UDP".equals(port.getProtocol()) ? server.udpPorts() : server.ports())
                                .get(port.getPort());
        return endpoints.isEmpty() && listening != null
                ? List.of(
                        new ProxyEndpoint(
                                settings.bridgeAddress(), listening, true, false, true, true))
                : endpoints;
    }

    private List<String> addresses(@Nullable List<String> several, @Nullable String one) {
        var all = several == null || several.isEmpty() ? Stream.ofNullable(one) : several.stream();
        return IpAddresses.select(settings.family(), all);
    }

    /**
     * Returns the load balancer IPs, except those with {@code ipMode: Proxy}, whose traffic must
     * pass through the load balancer (KEP-1860).
     */
    private List<String> balancer(Service service) {
        var status = service.getStatus();
        if (!isLoadBalancer(service.getSpec())
                || status == null
                || status.getLoadBalancer() == null
                || status.getLoadBalancer().getIngress() == null) {
            return List.of();
        }
        return status.getLoadBalancer().getIngress().stream()
                .filter(ingress -> !"Proxy".equals(ingress.getIpMode()))
                .map(ingress -> IpAddresses.canonical(settings.family(), ingress.getIp()))
                .filter(Objects::nonNull)
                .filter(IpAddresses::isRoutableUnicast)
                .toList();
    }

    private static int affinity(ServiceSpec spec) {
        if (!"ClientIP".equals(spec.getSessionAffinity())) {
            return 0;
        }
        var config = spec.getSessionAffinityConfig();
        var client = config == null ? null : config.getClientIP();
        return client == null || client.getTimeoutSeconds() == null
                ? DEFAULT_AFFINITY_SECONDS
                : Math.clamp(client.getTimeoutSeconds(), 1, MAX_AFFINITY_SECONDS);
    }

    private static boolean isLoadBalancer(ServiceSpec spec) {
        return "LoadBalancer".equals(spec.getType());
    }
}
