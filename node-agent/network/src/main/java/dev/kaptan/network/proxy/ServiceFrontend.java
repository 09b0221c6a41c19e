package dev.kaptan.network.proxy;

import dev.kaptan.network.proxy.ServiceChain.FrontendType;
import dev.kaptan.network.proxy.ServiceChain.TrafficKind;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans what the table holds for one address and port, or one port of every node. */
final class ServiceFrontend {

    private final FrontendType side;
    private final String key;
    private final ServicePortInfo port;
    private final List<NftElement> elements = new ArrayList<>();
    private final Set<NftObject> chains = new HashSet<>();

    private ServiceFrontend(FrontendType side, String key, ServicePortInfo port) {
        this.side = side;
        this.key = key;
        this.port = port;
    }

    private static ServiceFrontend at(String address, ServicePortInfo port) {
        return new ServiceFrontend(
                FrontendType.ADDRESS, address + " . " + port.protocol() + " . " + port.port(), port);
    }

    static RuleClaim ofCluster(String address, ServicePortInfo port) {
        var frontend = at(address, port);
        frontend.shareEndpoints();
        return frontend.lead(port.internalLocal() ? TrafficKind.CLUSTER_LOCAL : TrafficKind.CLUSTER);
    }

    /** Holds the endpoints for all external addresses of the port, once. */
    private void shareEndpoints() {
        var anywhere = port.usable();
        if (anywhere.isEmpty()
                || (port.externalAddresses().isEmpty() && port.balancerAddresses().isEmpty())) {
            return;
        }
        if (port.internalLocal()) {
            fill(new ServiceChain(TrafficKind.CLUSTER, side, anywhere.size(), port.affinity()), anywhere);
        }
        if (port.externalLocal()) {
            lead("outside", TrafficKind.OUTSIDE, port.usableHere());
        }
    }

    static RuleClaim ofExternal(String address, ServicePortInfo port) {
        return at(address, port).lead(external(port)).by(RuleClaim.Precedence.CHOSEN);
    }

    static RuleClaim ofBalancer(String address, ServicePortInfo port) {
        var frontend = at(address, port);
        frontend.guard();
        return frontend.lead(external(port)).by(RuleClaim.Precedence.BALANCED);
    }

    static RuleClaim ofNodePort(ServicePortInfo port) {
        var key = port.protocol() + " . " + port.nodePort();
        return new ServiceFrontend(FrontendType.NODE_PORT, key, port).lead(external(port));
    }

    private static TrafficKind external(ServicePortInfo port) {
        return port.externalLocal() ? TrafficKind.PRESERVING : TrafficKind.EXTERNAL;
    }

    private void guard() {
        if (!port.sourceRanges().isEmpty()) {
            elements.add(NftElement.of("guarded", key));
            Ipv4Addresses.disjoint(port.sourceRanges())
                    .forEach(range -> elements.add(NftElement.of("allowed", key + " . " + range)));
        }
    }

    private RuleClaim lead(TrafficKind purpose) {
        var anywhere = port.usable();

        if (anywhere.isEmpty()) {
            elements.add(NftElement.of(side.set("refused"), key));
        } else if (purpose == TrafficKind.CLUSTER_LOCAL) {
            lead("services", purpose, port.usableHere());
        } else {
            lead("services", purpose, anywhere);
            if (purpose == TrafficKind.PRESERVING && side == FrontendType.NODE_PORT) {
                lead("outside", TrafficKind.OUTSIDE, port.usableHere());
            }
        }
        return new RuleClaim(side.set(key), elements, chains);
    }

    /** A policy that leaves no endpoint drops packets: other hosts may have one. */
    private void lead(String map, TrafficKind purpose, List<ProxyEndpoint> endpoints) {
        if (endpoints.isEmpty()) {
            elements.add(new NftElement(side.set(map), key, "drop"));
            return;
        }
        var chain = new ServiceChain(purpose, side, endpoints.size(), port.affinity());
        chains.add(chain);
        elements.add(new NftElement(side.set(map), key, "goto " + chain.name()));
        if (port.affinity() > 0) {
            chains.add(chain.sticky());
        }
        if (chain.isAlias()) {
            elements.add(new NftElement(ServiceChain.ALIASES, key, port.clusterAddresses().getFirst()));
        } else {
            fill(chain, endpoints);
        }
    }

    /** Adds the endpoints to the maps that the chain reads. */
    private void fill(ServiceChain chain, List<ProxyEndpoint> endpoints) {
        if (port.affinity() > 0) {
            stick(chain.sticky(), endpoints);
            return;
        }
        var targets = chain.endpoints(port.protocol());
        var place = key.replace(port.protocol() + " . ", "");
        for (int slot = 0; slot < endpoints.size(); slot++) {
            elements.add(new NftElement(targets, place + " . " + slot, endpoints.get(slot).target()));
        }
    }

    private void stick(SessionAffinityChain chain, List<ProxyEndpoint> endpoints) {
        elements.add(
                new NftElement(
                        SessionAffinityChain.ports(side),
                        key,
                        SessionAffinityChain.portMark(port.clusterAddresses().getFirst(), port.port())));
        for (int slot = 0; slot < endpoints.size(); slot++) {
            var endpoint = endpoints.get(slot);
            var priority = SessionAffinityChain.endpointPriority(endpoint);
            elements.add(
                    new NftElement(
                            SessionAffinityChain.choices(side, chain.local()),
                            "%s . 0x%08x".formatted(key, slot),
                            priority));
            elements.add(
                    new NftElement(
                            SessionAffinityChain.known(side, chain.local()),
                            key + " . " + priority,
                            endpoint.target()));
        }
    }
}
