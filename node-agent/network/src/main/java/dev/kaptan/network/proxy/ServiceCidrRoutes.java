package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/**
 * Lets programs of the host itself reach Services where it has no default route: the kernel chooses
 * a route before the rules replace a packet's destination, and refuses a packet that has none. The
 * loopback device only stands for the one that the packet leaves by in the end.
 */
final class ServiceCidrRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceCidrRoutes.class);

    /** Of Ethernet: datagrams as large as the loopback device takes would not reach a Pod. */
    private static final String MTU = "1500";

    private final HostAccess host;
    private final List<String> networks;

    ServiceCidrRoutes(HostAccess host, List<String> networks) {
        this.host = host;
        this.networks = networks;
    }

    /** Leaves routes alone that others have made. */
    void add() throws InterruptedException {
        for (var network : networks) {
            if (!run("add", network, "dev", "lo", "mtu", MTU) && !run("get", first(network))) {
                LOG.warn(
                        "this machine itself does not reach Services: it has no route to {}",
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

    private boolean run(String... words) throws InterruptedException {
        var command = new ArrayList<>(List.of("ip", "route"));
        command.addAll(List.of(words));
        return host.run(command);
    }
}
