package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.ObjectKey;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the ports of a Service and what its EndpointSlices say of them. */
final class ServicePortReader {

    /** Upstream's label for Services that another proxy serves. */
    private static final String OTHER_PROXY = "service.kubernetes.io/service-proxy-name";

    private static final String LOCAL = "Local";

    private static final int DNS = 53;

    /** What the API server writes where a Service does not say it. */
    private static final int AFFINITY_SECONDS = 10_800;

    private static final int LONGEST_AFFINITY_SECONDS = 86_400;

    /** The API servers, which alone may have loopback addresses. */
    static final ObjectKey SERVERS = new ObjectKey("default", "kubernetes");

    private final ProxySettings settings;
    private final TopologyHints topology;
    private final ExternalIpFilter external;
    private final Map<ObjectKey, HostProxyEndpoint> hostServers = new ConcurrentHashMap<>();

    ServicePortReader(ProxySettings settings, Supplier<String> zone) {
        this.settings = settings;
        this.topology = new TopologyHints(settings.nodes(), zone);
        this.external = new ExternalIpFilter(settings, InterfaceAddresses::known);
    }

    /** The external addresses that a Service wants and may not have. */
    List<String> refused(Service service) {
        var wanted = addresses(service.getSpec().getExternalIPs(), null);
        var free = Set.copyOf(external.free(wanted));
        return wanted.stream().filter(address -> !free.contains(address)).toList();
    }

    /**
     * @param server that stands in for the Service's endpoints; null if it has ended
     */
    void serve(ObjectKey service, @Nullable HostProxyEndpoint server) {
        if (server == null) {
            hostServers.remove(service);
        } else {
            hostServers.put(service, server);
        }
    }

    /**
     * Empty for Services without an address of their own (headless, ExternalName).
     *
     * @param warnings gets a message for each of the {@link ServiceLimits} that the Service exceeds
     */
    List<ServicePortInfo> of(
            Service service, Collection<EndpointSlice> slices, Consumer<String> warnings) {
        var spec = service.getSpec();
        var addresses = addresses(spec.getClusterIPs(), spec.getClusterIP());
        var labels = service.getMetadata().getLabels();
        if (addresses.isEmpty() || (labels != null && labels.containsKey(OTHER_PROXY))) {
            return List.of();
        }
        var server = server(ObjectKey.of(service));
        var limits = new ServiceLimits(spec.getPorts().size());
        var outside = outside(service, server, limits, warnings);
        var endpoints =
                new ServiceEndpoints(
                        slices,
                        topology,
                        ObjectKey.of(service).equals(SERVERS) ? _ -> true : Ipv4Addresses::isOrdinary);
        var truncated = new AtomicBoolean();
        var ports = new ArrayList<ServicePortInfo>();
        for (var port : spec.getPorts()) {
            var own =
                    endpoints.of(
                            port.getName(),
                            port.getProtocol(),
                            limits.endpointsPerPort(),
                            () -> truncated.set(true));
            var all = orHostServer(own, port.getPort(), addresses, server);
            ports.add(
                    new ServicePortInfo(
                            ServiceEndpoints.protocol(port.getProtocol()),
                            port.getPort(),
                            requireNonNullElse(port.getNodePort(), 0),
                            addresses,
                            outside.external(),
                            outside.balancers(),
                            outside.sourceRanges(),
                            LOCAL.equals(spec.getInternalTrafficPolicy()),
                            LOCAL.equals(spec.getExternalTrafficPolicy()),
                            affinity(spec),
                            all,
                            ProxyEndpoint.usable(
                                    all.stream().filter(each -> each.near() || !each.ready()))));
        }
        if (truncated.get()) {
            warnings.accept(limits.tooManyEndpoints());
        }
        return ports;
    }

    /** The addresses that a Service has beside its own. */
    private record ExternalFrontends(
            List<String> external, List<String> balancers, List<String> sourceRanges) {}

    /** An address of a load balancer is served with all of its source ranges or not at all. */
    private ExternalFrontends outside(
            Service service, HostProxyEndpoint server, ServiceLimits limits, Consumer<String> warnings) {
        var spec = service.getSpec();
        var ranges =
                List.copyOf(
                        requireNonNullElse(spec.getLoadBalancerSourceRanges(), List.<String>of()));
        var allBalancers = balancer(service);
        var allExternal = external.free(addresses(spec.getExternalIPs(), null));
        int each = 1 + ranges.size();
        int balancers = Math.min(allBalancers.size(), limits.addressesPerPort() / each);
        int others = Math.min(allExternal.size(), limits.addressesPerPort() - balancers * each);
        int wanted = allBalancers.size() + allExternal.size();
        if (balancers + others < wanted) {
            warnings.accept(limits.tooManyAddresses(balancers + others, wanted));
        }
        return new ExternalFrontends(
                Stream.concat(allExternal.stream().limit(others), server.addresses().stream())
                        .toList(),
                allBalancers.subList(0, balancers),
                ranges);
    }

    /** The server of this host that stands in for the endpoints of a Service. */
    HostProxyEndpoint server(ObjectKey service) {
        return hostServers.getOrDefault(service, HostProxyEndpoint.NONE);
    }

    private List<ProxyEndpoint> orHostServer(
            List<ProxyEndpoint> endpoints, int port, List<String> addresses, HostProxyEndpoint server) {
        var dns = settings.dns();
        Integer listening =
                port == DNS && dns != null && addresses.contains(dns.address())
                        ? Integer.valueOf(dns.port())
                        : server.ports().get(port);
        return endpoints.isEmpty() && listening != null
                ? List.of(
                        new ProxyEndpoint(settings.bridgeAddress(), listening, true, false, true, true))
                : endpoints;
    }

    private static List<String> addresses(@Nullable List<String> several, @Nullable String one) {
        var all = several == null || several.isEmpty() ? Stream.ofNullable(one) : several.stream();
        return all.filter(Ipv4Addresses::isAddress).distinct().toList();
    }

    /** A balancer of mode {@code Proxy} wants its packets to pass through itself (KEP-1860). */
    private static List<String> balancer(Service service) {
        var status = service.getStatus();
        if (!isBalanced(service.getSpec())
                || status == null
                || status.getLoadBalancer() == null
                || status.getLoadBalancer().getIngress() == null) {
            return List.of();
        }
        return status.getLoadBalancer().getIngress().stream()
                .filter(ingress -> !"Proxy".equals(ingress.getIpMode()))
                .map(LoadBalancerIngress::getIp)
                .filter(address -> address != null && Ipv4Addresses.isAddress(address))
                .filter(Ipv4Addresses::isOrdinary)
                .toList();
    }

    private static int affinity(ServiceSpec spec) {
        if (!"ClientIP".equals(spec.getSessionAffinity())) {
            return 0;
        }
        var config = spec.getSessionAffinityConfig();
        var client = config == null ? null : config.getClientIP();
        return client == null || client.getTimeoutSeconds() == null
                ? AFFINITY_SECONDS
                : Math.clamp(client.getTimeoutSeconds(), 1, LONGEST_AFFINITY_SECONDS);
    }

    private static boolean isBalanced(ServiceSpec spec) {
        return "LoadBalancer".equals(spec.getType());
    }
}
