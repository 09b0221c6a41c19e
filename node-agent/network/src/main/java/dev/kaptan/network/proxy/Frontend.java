package dev.kaptan.network.proxy;

import dev.kaptan.network.proxy.Chain.Purpose;
import dev.kaptan.network.proxy.Chain.Side;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans what the table holds for one address and port, or one port of every node. */
final class Frontend {

    private final Side side;
    private final String key;
    private final ServicePort port;
    private final List<Element> elements = new ArrayList<>();
    private final Set<Structure> chains = new HashSet<>();

    private Frontend(Side side, String key, ServicePort port) {
        this.side = side;
        this.key = key;
        this.port = port;
    }

    private static Frontend at(String address, ServicePort port) {
        return new Frontend(
                Side.ADDRESS, address + " . " + port.protocol() + " . " + port.port(), port);
    }

    static Claim ofCluster(String address, ServicePort port) {
        var frontend = at(address, port);
        frontend.shareEndpoints();
        return frontend.lead(port.internalLocal() ? Purpose.CLUSTER_LOCAL : Purpose.CLUSTER);
    }

    /** Holds the endpoints for all external addresses of the port, once. */
    private void shareEndpoints() {
        var anywhere = port.usable();
        if (anywhere.isEmpty()
                || (port.externalAddresses().isEmpty() && port.balancerAddresses().isEmpty())) {
            return;
        }
        if (port.internalLocal()) {
            fill(new Chain(Purpose.CLUSTER, side, anywhere.size(), port.affinity()), anywhere);
        }
        if (port.externalLocal()) {
            lead("outside", Purpose.OUTSIDE, port.usableHere());
        }
    }

    static Claim ofExternal(String address, ServicePort port) {
        return at(address, port).lead(external(port)).by(Claim.Right.CHOSEN);
    }

    static Claim ofBalancer(String address, ServicePort port) {
        var frontend = at(address, port);
        frontend.guard();
        return frontend.lead(external(port)).by(Claim.Right.BALANCED);
    }

    static Claim ofNodePort(ServicePort port) {
        var key = port.protocol() + " . " + port.nodePort();
        return new Frontend(Side.NODE_PORT, key, port).lead(external(port));
    }

    private static Purpose external(ServicePort port) {
        return port.externalLocal() ? Purpose.PRESERVING : Purpose.EXTERNAL;
    }

    private void guard() {
        if (!port.sourceRanges().isEmpty()) {
            elements.add(Element.of("guarded", key));
            Addresses.disjoint(port.sourceRanges())
                    .forEach(range -> elements.add(Element.of("allowed", key + " . " + range)));
        }
    }

    private Claim lead(Purpose purpose) {
        var anywhere = port.usable();

        if (anywhere.isEmpty()) {
            elements.add(Element.of(side.set("refused"), key));
        } else if (purpose == Purpose.CLUSTER_LOCAL) {
            lead("services", purpose, port.usableHere());
        } else {
            lead("services", purpose, anywhere);
            if (purpose == Purpose.PRESERVING && side == Side.NODE_PORT) {
                lead("outside", Purpose.OUTSIDE, port.usableHere());
            }
        }
        return new Claim(side.set(key), elements, chains);
    }

    /** A policy that leaves no endpoint drops packets: other hosts may have one. */
    private void lead(String map, Purpose purpose, List<Endpoint> endpoints) {
        if (endpoints.isEmpty()) {
            elements.add(new Element(side.set(map), key, "drop"));
            return;
        }
        var chain = new Chain(purpose, side, endpoints.size(), port.affinity());
        chains.add(chain);
        elements.add(new Element(side.set(map), key, "goto " + chain.name()));
        if (port.affinity() > 0) {
            chains.add(chain.sticky());
        }
        if (chain.isAlias()) {
            elements.add(new Element(Chain.ALIASES, key, port.clusterAddresses().getFirst()));
        } else {
            fill(chain, endpoints);
        }
    }

    /** Adds the endpoints to the maps that the chain reads. */
    private void fill(Chain chain, List<Endpoint> endpoints) {
        if (port.affinity() > 0) {
            stick(chain.sticky(), endpoints);
            return;
        }
        var targets = chain.endpoints(port.protocol());
        var place = key.replace(port.protocol() + " . ", "");
        for (int slot = 0; slot < endpoints.size(); slot++) {
            elements.add(new Element(targets, place + " . " + slot, endpoints.get(slot).target()));
        }
    }

    private void stick(StickyChain chain, List<Endpoint> endpoints) {
        elements.add(
                new Element(
                        StickyChain.ports(side),
                        key,
                        StickyChain.portMark(port.clusterAddresses().getFirst(), port.port())));
        for (int slot = 0; slot < endpoints.size(); slot++) {
            var endpoint = endpoints.get(slot);
            var priority = StickyChain.endpointPriority(endpoint);
            elements.add(
                    new Element(
                            StickyChain.choices(side, chain.local()),
                            "%s . 0x%08x".formatted(key, slot),
                            priority));
            elements.add(
                    new Element(
                            StickyChain.known(side, chain.local()),
                            key + " . " + priority,
                            endpoint.target()));
        }
    }
}
