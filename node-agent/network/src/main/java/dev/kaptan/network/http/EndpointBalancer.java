package dev.kaptan.network.http;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.EndpointSliceIndex;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Load-balances requests across the ready endpoints of Services, read from informer caches. */
public final class EndpointBalancer implements BackendSelector {

    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final RandomGenerator random;

    /**
     * The cached endpoints of each Service port. A Service's entry is removed when it or its
     * EndpointSlices change.
     */
    private final Map<ObjectKey, Map<ServiceBackend, List<BackendEndpoint>>> cachedServers =
            new ConcurrentHashMap<>();

    public EndpointBalancer(SharedInformers informers, RandomGenerator random) {
        this.random = random;
        this.services =
                informers
                        .of(Service.class)
                        .handle(
                                InformerEventHandler.onAny(
                                        service -> cachedServers.remove(ObjectKey.of(service))));
        this.slices =
                informers
                        .of(EndpointSlice.class)
                        .index(EndpointSliceIndex.INDEX)
                        .handle(
                                InformerEventHandler.onAny(slice -> {
                                    var service = EndpointSliceIndex.serviceOf(slice);
                                    if (service != null) {
                                        cachedServers.remove(service);
                                    }
                                }));
    }

    @Override
    public @Nullable BackendEndpoint choose(
            ServiceBackend serviceBackend, List<BackendEndpoint> tried) {
        var preferred = serviceBackend.preferred();
        var all =
                cachedServers
                        .computeIfAbsent(
                                serviceBackend.service(), absent -> new ConcurrentHashMap<>())
                        .computeIfAbsent(
                                preferred == null
                                        ? serviceBackend
                                        : serviceBackend.preferring(null),
                                this::servers);
        return pick(
                tried.isEmpty() ? all : all.stream().filter(each -> !tried.contains(each)).toList(),
                preferred,
                random);
    }

    /**
     * Picks the preferred endpoint, or else the less busy of two random ones, so that a slow one
     * receives few requests.
     */
    static @Nullable BackendEndpoint pick(
            List<BackendEndpoint> left, @Nullable Long preferred, RandomGenerator random) {
        if (left.isEmpty()) {
            return null;
        }
        for (int i = 0; preferred != null && i < left.size(); i++) {
            if (left.get(i).id() == preferred) {
                return left.get(i);
            }
        }
        var one = left.get(random.nextInt(left.size()));
        var other = left.get(random.nextInt(left.size()));
        return one.activeRequests().get() <= other.activeRequests().get() ? one : other;
    }

    private List<BackendEndpoint> servers(ServiceBackend serviceBackend) {
        var service = services.store().get(serviceBackend.service());
        var port = service == null ? null : serviceBackend.portOf(service);
        if (service == null || port == null) {
            return List.of();
        }
        var all =
                EndpointSliceIndex.of(slices, serviceBackend.service()).stream()
                        .filter(slice -> !"FQDN".equals(slice.getAddressType()))
                        .flatMap(slice -> servers(slice, port))
                        .toList();
        // A dual-stack Service lists each Pod twice.
        var families = service.getSpec().getIpFamilies();
        var primary =
                all.stream()
                        .filter(each ->
                                families.indexOf(IpFamily.of(each.address()).toString()) == 0)
                        .toList();
        return primary.isEmpty() ? all : primary;
    }

    private static Stream<BackendEndpoint> servers(EndpointSlice slice, ServicePort desired) {
        var protocol = BackendProtocol.ofAppProtocol(desired.getAppProtocol());
        return slice.getPorts().stream()
                .filter(port -> port.getPort() != null)
                .filter(port ->
                        requireNonNullElse(port.getName(), "")
                                .equals(requireNonNullElse(desired.getName(), "")))
                .flatMap(port ->
                        slice.getEndpoints().stream()
                                .filter(EndpointBalancer::isReady)
                                .map(each ->
                                        new BackendEndpoint(
                                                each.getAddresses().getFirst(),
                                                port.getPort(),
                                                protocol)));
    }

    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }
}
