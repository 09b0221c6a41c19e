package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Connects simulated hosts: a network namespace with one bridge per network, which routes between
 * the networks.
 */
final class SimulatedRouter implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SETUP_SCRIPT =
            """
            sysctl -qw net.ipv4.ip_forward=1
            echo $$ made
            exec sleep 3600
            """;

    private final ExternalCommand.BackgroundProcess namespace =
            ExternalCommand.of("unshare", "--net", "sh", "-ec", SETUP_SCRIPT).start();
    private final String pid;
    private final Set<String> networks = new HashSet<>();
    private int ports;

    SimulatedRouter() {
        namespace.awaitOutput(" made", TIMEOUT);
        pid = namespace.output().split(" ")[0];
    }

    /**
     * Connects a host with a veth pair, whose other end is {@code lan} in the host's namespace.
     *
     * @param gateway the router's address in that host's network
     */
    void plug(String host, String gateway) {
        var port = "port" + ++ports;
        var bridge = "lan" + gateway.split("\\.", -1)[0];
        if (networks.add(bridge)) {
            run("ip link add %s type bridge".formatted(bridge));
            run("ip address add %s/24 dev %s".formatted(gateway, bridge));
            run("ip link set %s up".formatted(bridge));
        }
        run("ip link add %s type veth peer name lan netns %s".formatted(port, host));
        run("ip link set %s master %s up".formatted(port, bridge));
    }

    private void run(String command) {
        var args = ("nsenter --net --target " + pid + " " + command).split(" ");
        ExternalCommand.of(args).run(TIMEOUT).orThrow();
    }

    @Override
    public void close() {
        namespace.close();
    }
}
