package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds routes for the Service CIDRs, so that host processes can reach Services on a host without a
 * default route. The kernel needs some route before it applies DNAT. The routes point to the
 * loopback device, and DNAT then selects the real interface. IPv6 takes such a route for an
 * unreachable one, so its routes point to an unused address on the Pod bridge.
 */
final class ServiceCidrRouteInstaller {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceCidrRouteInstaller.class);

    /**
     * The routes use the Ethernet MTU, because packets as large as the loopback MTU would not reach
     * a Pod.
     */
    private static final String MTU = "1500";

    private final PrivilegedHostAccess host;
    private final List<String> networks;
    private final List<String> nextHop;
    private final Set<String> prohibited = new HashSet<>();

    ServiceCidrRouteInstaller(PrivilegedHostAccess host, String podNetwork, List<String> networks) {
        this.host = host;
        this.networks = networks;
        this.nextHop =
                IpFamily.of(podNetwork)
                        .select(List.of("dev", "lo"), List.of("via", IpAddresses.last(podNetwork)));
    }

    /** Adds the routes, leaving existing ones unchanged. */
    void add() throws InterruptedException {
        for (var network : networks) {
            setLocal("delete", network);
            if (!run("add", network, "mtu", MTU)
                    && !isRouted(IpAddresses.first(network))
                    // Without the bridge, an IPv6 route is added later.
                    && (IpFamily.of(network) == IpFamily.IPV4 || isRouted(nextHop.getLast()))) {
                LOG.warn(
                        "processes on this host cannot reach Services: there is no route to {}",
                        network);
            }
        }
    }

    /** Makes every address of the IPv4 ranges local, for {@link RelayedServices}, if it can. */
    boolean makeLocal() throws InterruptedException {
        for (var network : networks) {
            if (!setLocal("replace", network)) {
                return false;
            }
        }
        return true;
    }

    /** Refuses all traffic to exactly these addresses of the local ranges. */
    void prohibit(Set<String> addresses) throws InterruptedException {
        for (var address : Set.copyOf(prohibited)) {
            if (!addresses.contains(address) && setProhibited("delete", address)) {
                prohibited.remove(address);
            }
        }
        for (var address : addresses) {
            if (!prohibited.contains(address) && setProhibited("replace", address)) {
                prohibited.add(address);
            }
        }
    }

    private boolean setProhibited(String action, String address) throws InterruptedException {
        return host.run(List.of("ip", "route", action, "prohibit", address, "table", "local"));
    }

    /** Also ends the {@link #prohibit} of an earlier agent. */
    private boolean setLocal(String action, String network) throws InterruptedException {
        if (IpFamily.of(network) != IpFamily.IPV4
                || !host.run(List.of("ip", "route", action, "local", network, "dev", "lo"))) {
            return false;
        }
        host.run(
                List.of(
                        "ip",
                        "route",
                        "flush",
                        "table",
                        "local",
                        "type",
                        "prohibit",
                        "root",
                        network));
        return true;
    }

    private boolean isRouted(String address) throws InterruptedException {
        return host.run(List.of("ip", "route", "get", address));
    }

    void remove() throws InterruptedException {
        for (var network : networks) {
            run("delete", network);
            setLocal("delete", network);
        }
    }

    private boolean run(String action, String network, String... options)
            throws InterruptedException {
        var command = new ArrayList<>(List.of("ip", "route", action, network));
        command.addAll(nextHop);
        command.addAll(List.of(options));
        return host.run(command);
    }
}
