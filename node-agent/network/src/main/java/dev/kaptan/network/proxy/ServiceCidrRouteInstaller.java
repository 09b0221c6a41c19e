package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/**
 * Adds routes for the Service CIDRs, so that host processes can reach Services on a host without a
 * default route. The kernel needs some route before it applies DNAT. The routes point to the
 * loopback device, and DNAT then selects the real interface.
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

    ServiceCidrRouteInstaller(PrivilegedHostAccess host, List<String> networks) {
        this.host = host;
        this.networks = networks;
    }

    /** Adds the routes, leaving existing ones unchanged. */
    void add() throws InterruptedException {
        for (var network : networks) {
            if (!run("add", network, "dev", "lo", "mtu", MTU) && !run("get", first(network))) {
                LOG.warn(
                        "processes on this host cannot reach Services: there is no route to {}",
                        network);
            }
        }
    }

    void remove() throws InterruptedException {
        for (var network : networks) {
            run("delete", network, "dev", "lo");
        }
    }

    private static String first(String network) {
        return network.substring(0, network.indexOf('/'));
    }

    private boolean run(String... args) throws InterruptedException {
        var command = new ArrayList<>(List.of("ip", "route"));
        command.addAll(List.of(args));
        return host.run(command);
    }
}
