package dev.kaptan.network.proxy;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The servers of this host that belong to the cluster, and that Pods therefore reach through the
 * {@link HostFirewall}. The DNS server and the HTTP proxies have sets of their own. Thread-safe.
 */
public final class HostFirewallPorts implements NftRuleSource {

    /** The set of ports that are open at all addresses of the host. */
    static final String PORTS = "open_ports";

    /** The set of ports that are open at one address. */
    static final String ENDPOINTS = "open_endpoints";

    private static final int MAX_PORT = 65_535;

    /** Bounds the rules for a slice with many addresses and many ports. */
    private static final int MAX_PER_SLICE = 2_000;

    private final ProxySettings settings;
    private final IpPrefix podNetwork;
    private final String bridgeAddress;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final Map<String, List<NftElementClaim>> current = new HashMap<>();
    private Map<String, List<NftElementClaim>> changes = new HashMap<>();
    private volatile Runnable onChange = () -> {};

    public HostFirewallPorts(SharedInformers informers, ProxySettings settings) {
        this.settings = settings;
        this.podNetwork = IpPrefix.parse(settings.podNetwork());
        this.bridgeAddress = settings.bridgeAddress();
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class);
    }

    @Override
    public void start(Runnable onChange) {
        this.onChange = onChange;
        watch(services, "Service", HostFirewallPorts::healthCheckPort);
        watch(slices, "EndpointSlice", this::endpoints);
    }

    /** Opens the port of one of the agent's own servers. */
    public void open(String protocol, int number) {
        set(protocol + " " + number, port(protocol, number));
    }

    /** Opens the ports that the Pods of one of this host's nodes declare on the host network. */
    public void openDeclaredPorts(String node, Informer<Pod> pods) {
        watch(pods, "Pod on " + node, HostFirewallPorts::declaredPorts);
    }

    private <T extends HasMetadata> void watch(
            Informer<T> informer, String kind, Function<T, Stream<NftElement>> elements) {
        informer.handle(
                InformerEventHandler.onAny(object -> {
                    var key = ObjectKey.of(object);
                    set(
                            kind + " " + key,
                            Stream.ofNullable(informer.store().get(key)).flatMap(elements));
                }));
    }

    private static Stream<NftElement> healthCheckPort(Service service) {
        return port("TCP", service.getSpec().getHealthCheckNodePort());
    }

    /** Nodes in namespaces reach the API server at another address than its endpoint has. */
    private Stream<NftElement> endpoints(EndpointSlice slice) {
        var ports = requireNonNullElse(slice.getPorts(), List.<EndpointPort>of());
        if (ServicePortReader.KUBERNETES_SERVICE.equals(EndpointSliceIndex.serviceOf(slice))) {
            return ports.stream().flatMap(each -> port(each.getProtocol(), each.getPort()));
        }
        var addresses =
                requireNonNullElse(slice.getEndpoints(), List.<Endpoint>of()).stream()
                        .flatMap(each -> each.getAddresses().stream());
        return IpAddresses.select(settings.family(), addresses).stream()
                .filter(this::mayBeOfHost)
                .flatMap(address ->
                        ports.stream()
                                .flatMap(each -> port(each.getProtocol(), each.getPort()))
                                .map(port ->
                                        NftElement.of(ENDPOINTS, address + " . " + port.key())))
                .limit(MAX_PER_SLICE);
    }

    /** The host's addresses change, and those of others never match in the input hook. */
    private boolean mayBeOfHost(String address) {
        return address.equals(bridgeAddress) || !podNetwork.contains(IpAddress.parse(address));
    }

    private static Stream<NftElement> declaredPorts(Pod pod) {
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (!Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
                || "Succeeded".equals(phase)
                || "Failed".equals(phase)) {
            return Stream.of();
        }
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream())
                .flatMap(container -> container.getPorts().stream())
                .flatMap(each -> port(each.getProtocol(), each.getContainerPort()));
    }

    /** Skips what nft would reject, because the API server does not validate every port. */
    private static Stream<NftElement> port(@Nullable String protocol, @Nullable Integer number) {
        var name = ServiceEndpoints.protocol(protocol);
        return number != null
                        && number > 0
                        && number <= MAX_PORT
                        && ServiceChain.PROTOCOLS.contains(name)
                ? Stream.of(NftElement.of(PORTS, name + " . " + number))
                : Stream.empty();
    }

    private void set(String owner, Stream<NftElement> elements) {
        var claims = elements.map(NftElementClaim::shared).toList();
        synchronized (this) {
            var before = claims.isEmpty() ? current.remove(owner) : current.put(owner, claims);
            if (claims.equals(requireNonNullElse(before, List.of()))) {
                return;
            }
            changes.put("/firewall/" + owner, claims);
        }
        onChange.run();
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public synchronized Map<String, List<NftElementClaim>> drainChanges() {
        var all = changes;
        changes = new HashMap<>();
        return all;
    }
}
