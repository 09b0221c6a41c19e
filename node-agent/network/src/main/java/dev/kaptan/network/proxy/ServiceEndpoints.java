package dev.kaptan.network.proxy;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** The endpoints of a Service, grouped by port in a single pass over its EndpointSlices. */
final class ServiceEndpoints {

    /**
     * The priority of an endpoint, highest first. It decides which are kept when a port exceeds the
     * endpoint limit.
     */
    private enum EndpointRank {
        LOCAL,
        NEAR,
        READY,
        OTHER;

        static EndpointRank of(ProxyEndpoint endpoint) {
            if (!endpoint.ready()) {
                return OTHER;
            }
            if (endpoint.local()) {
                return LOCAL;
            }
            return endpoint.preferred() ? NEAR : READY;
        }
    }

    private record PortName(String name, String protocol) {
        static PortName of(@Nullable String name, @Nullable String protocol) {
            return new PortName(requireNonNullElse(name, ""), ServiceEndpoints.protocol(protocol));
        }
    }

    /**
     * One port of an EndpointSlice with the slice's endpoints, whose port field is not filled in.
     */
    private record SlicePort(int port, Map<EndpointRank, List<ProxyEndpoint>> endpoints) {}

    private final Map<PortName, List<SlicePort>> sources = new HashMap<>();

    /**
     * Groups the endpoints of a Service's slices by port.
     *
     * @param accepted tests which addresses the Service may use as endpoints
     */
    ServiceEndpoints(
            IpFamily family,
            Collection<EndpointSlice> slices,
            TopologyHints topology,
            Predicate<String> accepted) {
        var near =
                topology.preferred(
                        slices.stream().flatMap(slice -> slice.getEndpoints().stream()).toList());
        for (var slice : slices) {
            if (family.toString().equals(slice.getAddressType())) {
                add(
                        slice,
                        slice.getEndpoints().stream()
                                .filter(each ->
                                        IpAddresses.canonical(
                                                        family, each.getAddresses().getFirst())
                                                != null)
                                .map(each -> endpoint(each, topology, near.test(each)))
                                .filter(each -> accepted.test(each.address()))
                                .collect(groupingBy(EndpointRank::of)));
            }
        }
    }

    private void add(EndpointSlice slice, Map<EndpointRank, List<ProxyEndpoint>> endpoints) {
        for (var port : slice.getPorts()) {
            if (port.getPort() != null) {
                sources.computeIfAbsent(
                                PortName.of(port.getName(), port.getProtocol()),
                                _ -> new ArrayList<>())
                        .add(new SlicePort(port.getPort(), endpoints));
            }
        }
    }

    private static ProxyEndpoint endpoint(
            io.fabric8.kubernetes.api.model.discovery.v1.Endpoint endpoint,
            TopologyHints topology,
            boolean near) {
        var conditions = requireNonNullElse(endpoint.getConditions(), new EndpointConditions());
        boolean ready = !Boolean.FALSE.equals(conditions.getReady());
        boolean serving = requireNonNullElse(conditions.getServing(), ready);
        return new ProxyEndpoint(
                IpAddress.canonical(endpoint.getAddresses().getFirst()),
                0,
                ready,
                serving && Boolean.TRUE.equals(conditions.getTerminating()),
                endpoint.getNodeName() != null && topology.nodes().contains(endpoint.getNodeName()),
                near);
    }

    /** Returns the protocol in nftables syntax, defaulting to TCP. */
    static String protocol(@Nullable String name) {
        return name == null ? "tcp" : name.toLowerCase(Locale.ROOT);
    }

    /**
     * Returns at most {@code limit} endpoints of a port. They are sorted, so that their nftables
     * entries stay the same between syncs.
     *
     * @param onExcess called if the port has more endpoints than the limit
     */
    List<ProxyEndpoint> of(
            @Nullable String name, @Nullable String protocol, int limit, Runnable onExcess) {
        var found = new LinkedHashSet<ProxyEndpoint>();
        int left = limit;
        for (var rank : EndpointRank.values()) {
            for (var slicePort : sources.getOrDefault(PortName.of(name, protocol), List.of())) {
                var some = slicePort.endpoints().getOrDefault(rank, List.of());
                if (some.size() > left) {
                    onExcess.run();
                    some = some.subList(0, left);
                }
                some.forEach(each -> found.add(each.at(slicePort.port())));
                left -= some.size();
            }
        }
        return found.stream().sorted(Comparator.comparing(ProxyEndpoint::target)).toList();
    }
}
