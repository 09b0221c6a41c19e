package dev.kaptan.network.dns;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.network.proxy.EndpointSliceIndex;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Looks up Services and EndpointSlices in informer caches. */
final class InformerServiceLookup implements ServiceLookup {

    private static final CacheIndex<Service> BY_ADDRESS =
            new CacheIndex<>(
                    "cluster-address",
                    service ->
                            DnsRecords.clusterIps(service).stream()
                                    .map(InetAddress::getHostAddress)
                                    .toList());

    private static final CacheIndex<EndpointSlice> BY_ENDPOINT =
            new CacheIndex<>(
                    "endpoint-address",
                    slice ->
                            indexKeys(
                                    slice.getEndpoints().stream()
                                            .flatMap(
                                                    endpoint -> endpoint.getAddresses().stream())));

    /** How long a query waits for the caches after a start. Clients retry after five seconds. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(4);

    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;

    private final @Nullable Supplier<SharedInformers> clusterWide;
    private final InformerEventHandler<Object> changes;
    private @Nullable Informer<Namespace> namespaces;

    /**
     * Creates the lookup.
     *
     * @param clusterWide informers that may read Namespaces, or null
     * @param changed runs after each change that can affect a result
     */
    InformerServiceLookup(
            SharedInformers informers,
            @Nullable Supplier<SharedInformers> clusterWide,
            Runnable changed) {
        this.clusterWide = clusterWide;
        this.changes = InformerEventHandler.onAny(_ -> changed.run());
        this.services = informers.of(Service.class).index(BY_ADDRESS).handle(changes);
        this.slices =
                informers
                        .of(EndpointSlice.class)
                        .index(EndpointSliceIndex.INDEX)
                        .index(BY_ENDPOINT)
                        .handle(changes);
    }

    /** Normalizes addresses, because an IPv6 address has several spellings. */
    private static List<String> indexKeys(Stream<String> addresses) {
        return addresses
                .map(DnsRecords::parseAddress)
                .filter(Objects::nonNull)
                .map(InetAddress::getHostAddress)
                .distinct()
                .toList();
    }

    private static <T extends HasMetadata> Informer<T> synced(Informer<T> informer) {
        try {
            if (informer.synced() || informer.awaitSync(SYNC_TIMEOUT)) {
                return informer;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IllegalStateException(informer.resource().path() + " has not synced yet");
    }

    private synchronized Informer<Namespace> namespaces(Supplier<SharedInformers> informers) {
        if (namespaces == null) {
            namespaces = informers.get().of(Namespace.class).handle(changes);
        }
        return namespaces;
    }

    @Override
    public @Nullable Service find(String namespace, String name) {
        return synced(services).store().get(namespace, name);
    }

    @Override
    public boolean hasNamespace(String namespace) {
        return clusterWide == null
                || !synced(services).store().inNamespace(namespace).isEmpty()
                || synced(namespaces(clusterWide)).store().get(null, namespace) != null;
    }

    @Override
    public List<EndpointSlice> slicesOf(Service service) {
        return EndpointSliceIndex.of(synced(slices), ObjectKey.of(service));
    }

    @Override
    public List<Service> withAddress(InetAddress address) {
        return synced(services).store().byIndex(BY_ADDRESS.name(), address.getHostAddress());
    }

    @Override
    public List<EndpointSlice> withEndpoint(InetAddress address) {
        return synced(slices).store().byIndex(BY_ENDPOINT.name(), address.getHostAddress());
    }
}
