package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.ServiceRelay.Route;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Services of a host without nftables (ADR 20). Their ranges are local addresses, and a {@link
 * ServiceRelay} listens on each port. Only for IPv4. Thread-safe.
 */
final class RelayedServices {
    private static final Route NO_ENDPOINTS = new Route(List.of(), false);

    private final ProxySettings settings;

    private final ServiceCidrRouteInstaller localRoutes;
    private final List<IpPrefix> internal;
    private final Map<HostPort, Runnable> open = new HashMap<>();
    private volatile Map<HostPort, Route> routes = Map.of();
    private Set<HostPort> taken = Set.of();
    private volatile boolean serving;
    private @Nullable ServiceRelay relay;

    RelayedServices(PrivilegedHostAccess host, ProxySettings settings) {
        this.settings = settings;

        this.localRoutes =
                new ServiceCidrRouteInstaller(host, settings.podNetwork(), settings.networks());
        this.internal =
                Stream.concat(settings.bridgedNetworks(), settings.networks().stream())
                        .flatMap(range -> IpPrefix.parseOnePerFamily(range).stream())
                        .toList();
    }

    synchronized void enable(ServiceRelay with) {
        relay = with;
    }

    /**
     * Serves exactly these ports, if it is enabled. One that is taken is tried again.
     *
     * @param atAllAddresses tests whether a program of the host has a port at a wildcard address
     */
    synchronized void sync(
            Supplier<List<ServicePortInfo>> ports, Predicate<HostPort> atAllAddresses)
            throws InterruptedException {
        if (relay != null && (serving || localRoutes.makeLocal())) {
            var desired = plan(ports.get());
            close(
                    desired.keySet().stream()
                            .filter(port ->
                                    !settings.listenAddresses().contains(port.address())
                                            && !open.containsKey(port))
                            .filter(atAllAddresses)
                            .collect(Collectors.toSet()));
            serve(relay, desired);
            serving = true;
        }
    }

    /** That program would get the Service's traffic. A route cannot tell ports apart. */
    private void close(Set<HostPort> ports) throws InterruptedException {
        taken = ports;
        localRoutes.prohibit(ports.stream().map(HostPort::address).collect(Collectors.toSet()));
    }

    /** Returns the ports for which the address of a Service is closed. */
    synchronized Set<HostPort> taken() {
        return taken;
    }

    private void serve(ServiceRelay relay, Map<HostPort, Route> desired) {
        routes = desired;
        open.forEach((port, stop) -> {
            if (!desired.containsKey(port)) {
                stop.run();
            }
        });
        open.keySet().retainAll(desired.keySet());
        for (var port : desired.keySet()) {
            try {
                if (!open.containsKey(port)) {
                    open.put(
                            port,
                            relay.open(
                                    new InetSocketAddress(port.address(), port.number()),
                                    port.protocol().equals("udp"),
                                    () -> routes.getOrDefault(port, NO_ENDPOINTS),
                                    this::admits));
                }
            } catch (IOException taken) {
                // The Service gets a warning, like any whose port a program of the host has.
            }
        }
    }

    /** Any host that routes the ranges to this one would otherwise reach the sockets. */
    private boolean admits(InetAddress client) {
        return settings.externalTraffic()
                || client.isLoopbackAddress()
                || internal.stream().anyMatch(range -> range.contains(IpAddress.of(client)));
    }

    /** Leaves out SCTP, and load balancer addresses whose source ranges it could not enforce. */
    private Map<HostPort, Route> plan(Collection<ServicePortInfo> ports) {
        var plan = new HashMap<HostPort, Route>();
        for (var port : ports) {
            if (port.protocol().equals("sctp")) {
                continue;
            }
            var inside = route(port, port.internalLocal());
            var outside = route(port, port.externalLocal());
            port.clusterAddresses()
                    .forEach(each ->
                            plan.put(new HostPort(each, port.protocol(), port.port()), inside));
            if (port.sourceRanges().isEmpty()) {
                port.balancerAddresses()
                        .forEach(each ->
                                plan.putIfAbsent(
                                        new HostPort(each, port.protocol(), port.port()), outside));
            }
            if (port.nodePort() != 0) {
                settings.listenAddresses()
                        .forEach(each ->
                                plan.put(
                                        new HostPort(each, port.protocol(), port.nodePort()),
                                        outside));
            }
        }
        return plan;
    }

    private static Route route(ServicePortInfo port, boolean local) {
        var endpoints = local ? port.usableLocal() : port.usable();
        return new Route(
                endpoints.stream()
                        .map(each ->
                                InetSocketAddress.createUnresolved(each.address(), each.port()))
                        .toList(),
                port.affinity() > 0);
    }

    boolean isServing() {
        return serving;
    }

    /** Returns the relay's own sockets, as {@link HostListeningPorts#read} names them. */
    synchronized Set<String> sockets() {
        return open.keySet().stream().map(HostPort::key).collect(Collectors.toSet());
    }

    synchronized void disable() {
        relay = null;
        serving = false;
        taken = Set.of();
        open.values().forEach(Runnable::run);
        open.clear();
    }
}
