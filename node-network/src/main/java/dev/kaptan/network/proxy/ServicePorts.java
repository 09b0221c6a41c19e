package dev.kaptan.network.proxy;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the ports of a Service and what its EndpointSlices say of them. */
final class ServicePorts {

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
    private final Topology topology;
    private final ExternalAddresses external;
    private final Map<ObjectKey, HostServer> hostServers = new ConcurrentHashMap<>();

    ServicePorts(ProxySettings settings, Supplier<String> zone) {
        this.settings = settings;
        this.topology = new Topology(settings.nodes(), zone);
        this.external = new ExternalAddresses(settings, InterfaceAddresses::known);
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
    void serve(ObjectKey service, @Nullable HostServer server) {
        if (server == null) {
            hostServers.remove(service);
        } else {
            hostServers.put(service, server);
        }
    }

    /** Empty for Services without an address of their own (headless, ExternalName). */
    List<ServicePort> of(Service service, Collection<EndpointSlice> slices) {
        var spec = service.getSpec();
        var addresses = addresses(spec.getClusterIPs(), spec.getClusterIP());
        var labels = service.getMetadata().getLabels();
        if (addresses.isEmpty() || (labels != null && labels.containsKey(OTHER_PROXY))) {
            return List.of();
        }
        var server = hostServers.getOrDefault(ObjectKey.of(service), HostServer.NONE);
        var outside =
                Stream.concat(
                                external.free(addresses(spec.getExternalIPs(), null)).stream(),
                                server.addresses().stream())
                        .toList();
        return spec.getPorts().stream()
                .map(port ->
                        new ServicePort(
                                protocol(port.getProtocol()),
                                port.getPort(),
                                requireNonNullElse(port.getNodePort(), 0),
                                addresses,
                                outside,
                                balancer(service),
                                requireNonNullElse(spec.getLoadBalancerSourceRanges(), List.of()),
                                LOCAL.equals(spec.getInternalTrafficPolicy()),
                                LOCAL.equals(spec.getExternalTrafficPolicy()),
                                affinity(spec),
                                orHostServer(
                                        endpoints(
                                                port.getName(),
                                                protocol(port.getProtocol()),
                                                slices,
                                                ObjectKey.of(service).equals(SERVERS)),
                                        port.getPort(),
                                        addresses,
                                        server)))
                .toList();
    }

    private List<Endpoint> orHostServer(
            List<Endpoint> endpoints, int port, List<String> addresses, HostServer server) {
        var dns = settings.dns();
        Integer listening =
                port == DNS && dns != null && addresses.contains(dns.address())
                        ? Integer.valueOf(dns.port())
                        : server.ports().get(port);
        return endpoints.isEmpty() && listening != null
                ? List.of(
                        new Endpoint(settings.bridgeAddress(), listening, true, false, true, true))
                : endpoints;
    }

    private static List<String> addresses(@Nullable List<String> several, @Nullable String one) {
        var all = several == null || several.isEmpty() ? Stream.ofNullable(one) : several.stream();
        return all.filter(Addresses::isAddress).distinct().toList();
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
                .filter(address -> address != null && Addresses.isAddress(address))
                .filter(Addresses::isOrdinary)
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

    private static String protocol(@Nullable String name) {
        return name == null ? "tcp" : name.toLowerCase(Locale.ROOT);
    }

    private List<Endpoint> endpoints(
            @Nullable String name,
            String protocol,
            Collection<EndpointSlice> slices,
            boolean anywhere) {
        var near =
                topology.near(
                        slices.stream().flatMap(slice -> slice.getEndpoints().stream()).toList());
        return slices.stream()
                .filter(slice -> "IPv4".equals(slice.getAddressType()))
                .flatMap(slice ->
                        slice.getPorts().stream()
                                .filter(port -> isCalled(port, name, protocol))
                                .flatMap(port -> endpoints(slice, port, near)))
                .filter(endpoint -> anywhere || Addresses.isOrdinary(endpoint.address()))
                .distinct()
                .sorted(Comparator.comparing(Endpoint::target)) // so that they keep their slots
                .toList();
    }

    private static boolean isCalled(EndpointPort port, @Nullable String name, String protocol) {
        return port.getPort() != null
                && requireNonNullElse(port.getName(), "").equals(requireNonNullElse(name, ""))
                && protocol(port.getProtocol()).equals(protocol);
    }

    private Stream<Endpoint> endpoints(
            EndpointSlice slice,
            EndpointPort port,
            Predicate<io.fabric8.kubernetes.api.model.discovery.v1.Endpoint> near) {
        return slice.getEndpoints().stream()
                .filter(endpoint -> Addresses.isAddress(endpoint.getAddresses().getFirst()))
                .map(endpoint -> {
                    var conditions =
                            requireNonNullElse(endpoint.getConditions(), new EndpointConditions());
                    boolean ready = !Boolean.FALSE.equals(conditions.getReady());
                    boolean serving = requireNonNullElse(conditions.getServing(), ready);
                    return new Endpoint(
                            endpoint.getAddresses().getFirst(),
                            port.getPort(),
                            ready,
                            serving && Boolean.TRUE.equals(conditions.getTerminating()),
                            endpoint.getNodeName() != null
                                    && settings.nodes().contains(endpoint.getNodeName()),
                            near.test(endpoint));
                });
    }
}
