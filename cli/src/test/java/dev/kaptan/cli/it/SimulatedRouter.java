package dev.kaptan.cli.it;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Connects machines: a network namespace with a bridge for each of their networks, between which it
 * is the router.
 */
final class SimulatedRouter implements AutoCloseable {

    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final String BEGIN =
            """
            sysctl -qw net.ipv4.ip_forward=1
            echo $$ made
            exec sleep 3600
            """;

    private final ExternalCommand.BackgroundProcess namespace =
            ExternalCommand.of("unshare", "--net", "sh", "-ec", BEGIN).begin();
    private final String pid;
    private final Set<String> networks = new HashSet<>();
    private int ports;

    SimulatedRouter() {
        namespace.awaitOutput(" made", LONGEST);
        pid = namespace.output().split(" ")[0];
    }

    /**
     * The end of a new cable, whose other end is {@code lan} in a machine's namespace.
     *
     * @param gateway address of the router in that machine's network
     */
    void plug(String machine, String gateway) {
        var port = "port" + ++ports;
        var bridge = "lan" + gateway.split("\\.", -1)[0];
        if (networks.add(bridge)) {
            run("ip link add %s type bridge".formatted(bridge));
            run("ip address add %s/24 dev %s".formatted(gateway, bridge));
            run("ip link set %s up".formatted(bridge));
        }
        run("ip link add %s type veth peer name lan netns %s".formatted(port, machine));
        run("ip link set %s master %s up".formatted(port, bridge));
    }

    private void run(String command) {
        var words = ("nsenter --net --target " + pid + " " + command).split(" ");
        ExternalCommand.of(words).run(LONGEST).orThrow();
    }

    @Override
    public void close() {
        namespace.close();
    }
}
