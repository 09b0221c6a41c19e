package dev.kaptan.network.http;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.network.proxy.EndpointSliceIndex;
import static java.util.Objects.requireNonNullElse;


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

/** The Pods behind Services, as the API server tells of them. */
public final class EndpointBalancer implements BackendSelector {

    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final RandomGenerator random;

    /** Forgotten with each change of the Service. */
    private final Map<ObjectKey, Map<ServiceBackend, List<BackendEndpoint>>> known = new ConcurrentHashMap<>();

    public EndpointBalancer(SharedInformers informers, RandomGenerator random) {
        this.random = random;
        this.services =
                informers
                        .of(Service.class)
                        .handle(InformerEventHandler.onAny(service -> known.remove(ObjectKey.of(service))));
        this.slices =
                informers
                        .of(EndpointSlice.class)
                        .index(EndpointSliceIndex.INDEX)
                        .handle(
                                InformerEventHandler.onAny(slice -> {
                                    var service = EndpointSliceIndex.serviceOf(slice);
                                    if (service != null) {
                                        known.remove(service);
                                    }
                                }));
    }

    /** Chooses the less busy of two, so that a slow one gets few requests. */
    @Override
    public @Nullable BackendEndpoint choose(ServiceBackend target, List<BackendEndpoint> tried) {
        var all =
                known.computeIfAbsent(target.service(), absent -> new ConcurrentHashMap<>())
                        .computeIfAbsent(target, this::servers);
        var left =
                tried.isEmpty() ? all : all.stream().filter(each -> !tried.contains(each)).toList();
        if (left.isEmpty()) {
            return null;
        }
        var one = left.get(random.nextInt(left.size()));
        var other = left.get(random.nextInt(left.size()));
        return one.requests().get() <= other.requests().get() ? one : other;
    }

    private List<BackendEndpoint> servers(ServiceBackend target) {
        var service = services.store().get(target.service());
        var port = service == null ? null : port(service, target);
        return port == null
                ? List.of()
                : EndpointSliceIndex.of(slices, target.service()).stream()
                        .filter(slice -> !"FQDN".equals(slice.getAddressType()))
                        .flatMap(slice -> servers(slice, port))
                        .toList();
    }

    private static @Nullable ServicePort port(Service service, ServiceBackend target) {
        return service.getSpec().getPorts().stream()
                .filter(port ->
                        target.name() == null
                                ? port.getPort() == target.number()
                                : target.name().equals(port.getName()))
                .findFirst()
                .orElse(null);
    }

    private static Stream<BackendEndpoint> servers(EndpointSlice slice, ServicePort wanted) {
        return slice.getPorts().stream()
                .filter(port -> port.getPort() != null)
                .filter(port ->
                        requireNonNullElse(port.getName(), "")
                                .equals(requireNonNullElse(wanted.getName(), "")))
                .flatMap(port ->
                        slice.getEndpoints().stream()
                                .filter(EndpointBalancer::isReady)
                                .map(each ->
                                        new BackendEndpoint(
                                                each.getAddresses().getFirst(), port.getPort())));
    }

    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }
}
