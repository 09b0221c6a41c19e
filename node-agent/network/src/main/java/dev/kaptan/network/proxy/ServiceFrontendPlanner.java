package dev.kaptan.network.proxy;

import dev.kaptan.network.proxy.ServiceChain.FrontendType;
import dev.kaptan.network.proxy.ServiceChain.TrafficKind;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans the nftables elements for one Service address and port, or for one node port. */
final class ServiceFrontendPlanner {

    private final FrontendType frontendType;
    private final String key;
    private final ServicePortInfo port;
    private final List<NftElement> elements = new ArrayList<>();
    private final Set<NftObject> chains = new HashSet<>();

    private ServiceFrontendPlanner(FrontendType frontendType, String key, ServicePortInfo port) {
        this.frontendType = frontendType;
        this.key = key;
        this.port = port;
    }

    private static ServiceFrontendPlanner at(String address, ServicePortInfo port) {
        return new ServiceFrontendPlanner(
                FrontendType.ADDRESS,
                address + " . " + port.protocol() + " . " + port.port(),
                port);
    }

    static NftElementClaim ofCluster(String address, ServicePortInfo port) {
        var frontend = at(address, port);
        frontend.shareEndpoints();
        return frontend.route(
                port.internalLocal() ? TrafficKind.CLUSTER_LOCAL : TrafficKind.CLUSTER);
    }

    /**
     * Adds the endpoint entries under the cluster IP that the Service's external and load balancer
     * IPs reuse.
     */
    private void shareEndpoints() {
        var anywhere = port.usable();
        if (anywhere.isEmpty()
                || !port.aliased()
                || (port.externalAddresses().isEmpty() && port.balancerAddresses().isEmpty())) {
            return;
        }
        if (port.internalLocal()) {
            addEndpoints(
                    new ServiceChain(
                            port.family(),
                            TrafficKind.CLUSTER,
                            frontendType,
                            anywhere.size(),
                            port.affinity(),
                            false),
                    anywhere);
        }
        if (port.externalLocal()) {
            route("outside", TrafficKind.OUTSIDE, port.usableLocal());
        }
    }

    static NftElementClaim ofExternal(String address, ServicePortInfo port) {
        return at(address, port)
                .route(external(port))
                .withPrecedence(NftElementClaim.Precedence.CHOSEN);
    }

    static NftElementClaim ofBalancer(String address, ServicePortInfo port) {
        var frontend = at(address, port);
        frontend.restrictSources();
        return frontend.route(external(port)).withPrecedence(NftElementClaim.Precedence.BALANCED);
    }

    static NftElementClaim ofNodePort(ServicePortInfo port) {
        var key = port.protocol() + " . " + port.nodePort();
        return new ServiceFrontendPlanner(FrontendType.NODE_PORT, key, port).route(external(port));
    }

    private static TrafficKind external(ServicePortInfo port) {
        return port.externalLocal() ? TrafficKind.PRESERVING : TrafficKind.EXTERNAL;
    }

    /** Ranges of only the other family allow no client. */
    private void restrictSources() {
        if (!port.sourceRanges().isEmpty()) {
            elements.add(NftElement.of("guarded", key));
            IpAddresses.disjoint(port.family(), port.sourceRanges())
                    .forEach(range -> elements.add(NftElement.of("allowed", key + " . " + range)));
        }
    }

    private NftElementClaim route(TrafficKind kind) {
        var anywhere = port.usable();

        if (anywhere.isEmpty()) {
            elements.add(NftElement.of(frontendType.set("refused"), key));
        } else if (kind == TrafficKind.CLUSTER_LOCAL) {
            route("services", kind, port.usableLocal());
        } else {
            route("services", kind, anywhere);
            if (kind == TrafficKind.PRESERVING && !isAlias(kind)) {
                route("outside", TrafficKind.OUTSIDE, port.usableLocal());
            }
        }
        return new NftElementClaim(frontendType.set(key), elements, chains);
    }

    /**
     * Routes the frontend to its endpoint chain, or drops its packets if a Local traffic policy
     * leaves no endpoint.
     */
    private void route(String map, TrafficKind kind, List<ProxyEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            elements.add(new NftElement(frontendType.set(map), key, "drop"));
            return;
        }
        var chain =
                new ServiceChain(
                        port.family(),
                        kind,
                        frontendType,
                        endpoints.size(),
                        port.affinity(),
                        isAlias(kind));
        chains.add(chain);
        elements.add(new NftElement(frontendType.set(map), key, "goto " + chain.name()));
        if (port.affinity() > 0) {
            chains.add(chain.sticky());
        }
        if (chain.alias()) {
            elements.add(
                    new NftElement(ServiceChain.ALIASES, key, port.clusterAddresses().getFirst()));
        } else {
            addEndpoints(chain, endpoints);
        }
    }

    private boolean isAlias(TrafficKind kind) {
        return port.aliased()
                && frontendType == FrontendType.ADDRESS
                && (kind == TrafficKind.EXTERNAL || kind == TrafficKind.PRESERVING);
    }

    /** Adds the endpoints to the maps that the chain reads. */
    private void addEndpoints(ServiceChain chain, List<ProxyEndpoint> endpoints) {
        if (port.affinity() > 0) {
            addAffinityEndpoints(chain.sticky(), endpoints);
            return;
        }
        var targets = chain.endpoints(port.protocol());
        var place = key.replace(port.protocol() + " . ", "");
        for (int slot = 0; slot < endpoints.size(); slot++) {
            elements.add(
                    new NftElement(targets, place + " . " + slot, endpoints.get(slot).target()));
        }
    }

    private void addAffinityEndpoints(SessionAffinityChain chain, List<ProxyEndpoint> endpoints) {
        elements.add(
                new NftElement(
                        SessionAffinityChain.ports(frontendType),
                        key,
                        SessionAffinityChain.portMark(
                                port.clusterAddresses().getFirst(), port.port())));
        for (int slot = 0; slot < endpoints.size(); slot++) {
            var endpoint = endpoints.get(slot);
            var priority = SessionAffinityChain.endpointPriority(endpoint);
            elements.add(
                    new NftElement(
                            SessionAffinityChain.choices(frontendType, chain.local()),
                            "%s . 0x%08x".formatted(key, slot),
                            priority));
            elements.add(
                    new NftElement(
                            SessionAffinityChain.known(frontendType, chain.local()),
                            key + " . " + priority,
                            endpoint.target()));
        }
    }
}
