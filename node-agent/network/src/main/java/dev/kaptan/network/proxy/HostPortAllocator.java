package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which Ingress or Gateway gets each port of {@code localhost} and of the advertised
 * address (ADR 109). Programs, Pods and other clusters come first. Then a Service keeps the ports
 * that it has, and otherwise the oldest claim wins.
 */
final class HostPortAllocator {

    private final IpFamily family;
    private final Predicate<HostPort> acceptsConnections;
    private final Map<String, List<PodHostPort>> podPorts = new ConcurrentHashMap<>();

    /** The ports that have no socket, but that the rules of another cluster or tool redirect. */
    private final Set<HostPort> redirected = ConcurrentHashMap.newKeySet();

    private volatile List<String> addresses;
    private Map<HostPort, ObjectKey> holders = Map.of();

    /** A port that a Service does not get. */
    record Refusal(ObjectKey service, HostPort port, String reason) {}

    /**
     * @param changed the Services that have gained or lost a port
     */
    record Allocation(Set<ObjectKey> changed, List<Refusal> refusals) {}

    HostPortAllocator(IpFamily family, Predicate<HostPort> acceptsConnections) {
        this.family = family;
        this.acceptsConnections = acceptsConnections;
        this.addresses = List.of(IpAddresses.loopback(family));
    }

    /** Adds the address at which other hosts reach the proxies, if it is one of this family. */
    void advertise(String address) {
        var own = IpAddresses.canonical(family, address);
        if (own != null && IpAddresses.isRoutableUnicast(own)) {
            addresses = List.of(IpAddresses.loopback(family), own);
        }
    }

    /** Replaces the host ports of a Pod. */
    void setPodPorts(String podUid, List<PodHostPort> ports) {
        if (ports.isEmpty()) {
            podPorts.remove(podUid);
        } else {
            podPorts.put(podUid, ports);
        }
    }

    boolean hasPodPorts() {
        return !podPorts.isEmpty();
    }

    /**
     * Decides all ports again. Only one thread may call this and {@link #addressesOf}.
     *
     * @param proxies by their Services, the oldest first
     * @param claims of each of these Services
     * @param listening from {@link HostListeningPorts#read}
     */
    Allocation allocate(
            SequencedMap<ObjectKey, HostProxyEndpoint> proxies,
            Function<ObjectKey, AddressClaims> claims,
            Set<String> listening) {
        var claimants = new HashMap<HostPort, List<ObjectKey>>();
        proxies.forEach((service, proxy) ->
                portsOf(proxy)
                        .forEach(port ->
                                claimants
                                        .computeIfAbsent(port, _ -> new ArrayList<>())
                                        .add(service)));
        redirected.retainAll(claimants.keySet());
        var next = new HashMap<HostPort, ObjectKey>();
        var refusals = new ArrayList<Refusal>();
        claimants.forEach((port, services) -> {
            var reason = outsideUse(port, listening);
            if (reason == null) {
                var key = AddressClaims.balancerPort(port.protocol(), port.number());
                services.sort(Comparator.comparing(service -> claims.apply(service).since(key)));
                var holder = holders.get(port);
                var winner =
                        holder != null && services.contains(holder) ? holder : services.getFirst();
                next.put(port, winner);
                services.remove(winner);
                reason = winner + " already uses it";
            }
            for (var service : services) {
                refusals.add(new Refusal(service, port, reason));
            }
        });
        var changed = new HashSet<>(differing(holders, next));
        changed.addAll(differing(next, holders));
        holders = next;
        return new Allocation(changed, refusals);
    }

    private static List<ObjectKey> differing(
            Map<HostPort, ObjectKey> one, Map<HostPort, ObjectKey> other) {
        return one.entrySet().stream()
                .filter(each -> !other.entrySet().contains(each))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Stream<HostPort> portsOf(HostProxyEndpoint proxy) {
        return addresses.stream()
                .flatMap(address ->
                        Stream.concat(
                                proxy.ports().keySet().stream()
                                        .map(port -> new HostPort(address, "tcp", port)),
                                proxy.udpPorts().keySet().stream()
                                        .map(port -> new HostPort(address, "udp", port))));
    }

    /** Returns why no proxy can have a port, or null. Never connects to a program's socket. */
    private @Nullable String outsideUse(HostPort port, Set<String> listening) {
        if (podPorts.values().stream()
                .flatMap(List::stream)
                .anyMatch(each -> each.serves(port.address(), port.protocol(), port.number()))) {
            redirected.remove(port);
            return "a Pod has it as its hostPort";
        }
        if (listening.contains(port.key())) {
            redirected.remove(port);
            return "another program listens there";
        }
        if (redirected.contains(port)
                || (!holders.containsKey(port) && acceptsConnections.test(port))) {
            redirected.add(port);
            return "another cluster or program redirects it";
        }
        return null;
    }

    /** Returns whether a port has ceased to be redirected, so that it must be decided again. */
    boolean releaseRedirected() {
        return redirected.removeIf(acceptsConnections.negate());
    }

    /** Returns the host's addresses at which a Service has a port. */
    Stream<String> addressesOf(ObjectKey service, String protocol, int port) {
        return addresses.stream()
                .filter(each -> service.equals(holders.get(new HostPort(each, protocol, port))));
    }
}
