package dev.kaptan.cli.it;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A machine with a name, a network and a container engine of its own: namespaces of this one, in
 * which {@code ./kaptan} runs as it is. It reaches only the machine that it is wired to.
 */
final class SimulatedHost implements AutoCloseable {

    private static final Duration LONGEST = Duration.ofMinutes(8);
    private static final Path PLUGINS =
            Path.of(
                    System.getenv()
                            .getOrDefault("KAPTAN_TEST_CNI", "/usr/local/lib/kaptan-test/cni"));

    private final String name;
    private final String address;
    private final Path dataDirectory;
    private final ExternalCommand.BackgroundProcess namespaces;
    private final String pid;

    /**
     * @param address within a network of 24 bits
     */
    SimulatedHost(String name, String address, Path dataDirectory) {
        this.name = name;
        this.address = address;
        this.dataDirectory = dataDirectory;
        // What the clusters of a machine share, in /var/lib/kaptan, is this machine's own. A mount
        // there would vanish with the directory, which the last cluster outside removes. Only a
        // /sys of its own shows the machine's network devices.
        var begin =
                """
                hostname %s
                mkdir -p /opt/cni/bin
                mount -t tmpfs tmpfs /var/lib
                mount --bind %s /opt/cni/bin
                mkdir /var/lib/cgroup
                mount --rbind /sys/fs/cgroup /var/lib/cgroup
                mount -t sysfs sysfs /sys
                mount --rbind /var/lib/cgroup /sys/fs/cgroup
                ip link set lo up
                echo $$ made
                exec sleep 3600
                """
                        .formatted(name, PLUGINS);
        namespaces = ExternalCommand.of("unshare", "--net", "--mount", "--uts", "sh", "-ec", begin).begin();
        namespaces.awaitOutput(" made", LONGEST);
        pid = namespaces.output().split(" ")[0];
    }

    static boolean canBeMade() {
        return Files.isExecutable(PLUGINS.resolve("bridge"))
                && ExternalCommand.of("unshare", "--net", "--mount", "--uts", "hostname", "trial")
                                .run(LONGEST)
                                .exitCode()
                        == 0;
    }

    /** Lays a cable between two machines. */
    void wireTo(SimulatedHost other) {
        var link = "ip link add lan netns %s type veth peer name lan netns %s";
        ExternalCommand.of(link.formatted(pid, other.pid).split(" ")).run(LONGEST).orThrow();
        address(other);
        other.address(this);
    }

    private void address(SimulatedHost other) {
        shell(
                """
                ip address add %s/24 dev lan
                ip link set lan up
                ip route add default via %s
                """
                        .formatted(address, other.address));
    }

    /** As {@link #wireTo}, with room for more than two. */
    void plugInto(SimulatedRouter network) {
        network.plug(pid, gateway());
        shell("ip address add %s/24 dev lan\nip link set lan up".formatted(address));
        connectAgain();
    }

    void cutOff() {
        shell("ip link set lan down");
    }

    /** A link that was down has lost the routes over it. */
    void connectAgain(SimulatedHost other) {
        shell("ip link set lan up\nip route replace default via " + other.address);
    }

    void connectAgain() {
        shell("ip link set lan up\nip route replace default via " + gateway());
    }

    private String gateway() {
        return address.substring(0, address.lastIndexOf('.')) + ".254";
    }

    /** Whether the machine leads packets to an address by a device of this name. */
    boolean reachesBy(String device, String other) {
        return run(List.of("ip", "route", "get", other)).output().contains(" dev " + device);
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    /** What {@code ./kaptan} prints; it must succeed. */
    String kaptan(String command, String... more) {
        var words = new ArrayList<>(List.of("./kaptan", command));
        words.addAll(List.of("--data-dir", dataDirectory.toString()));
        words.addAll(List.of(more));
        return run(words).orThrow();
    }

    String kubectl(String... words) {
        return kaptan("kubectl", words).strip();
    }

    /** What kubectl prints, be it an error. */
    String ask(String... words) {
        var all = new ArrayList<>(List.of("./kaptan", "kubectl"));
        all.addAll(List.of("--data-dir", dataDirectory.toString(), "--request-timeout=20s"));
        all.addAll(List.of(words));
        return run(all).output().strip();
    }

    /** Empty where nobody answers. */
    String page(String host) {
        return run(List.of("curl", "-sS", "--max-time", "5", "http://" + host + "/")).output();
    }

    /** Asks a page again and again. Each line is the time in milliseconds and whether it came. */
    ExternalCommand.BackgroundProcess askAgainAndAgain(String host) {
        var script =
                """
                while :; do
                  begin=$(date +%%s%%3N)
                  if curl -sf -o /dev/null --max-time 1 http://%s/; then echo $begin yes; else echo $begin no; fi
                done
                """;
        return ExternalCommand.of(inside(List.of("sh", "-c", script.formatted(host)))).begin();
    }

    private void shell(String script) {
        run(List.of("sh", "-ec", script)).orThrow();
    }

    private String[] inside(List<String> command) {
        var words = new ArrayList<>(List.of("nsenter", "--net", "--mount", "--uts"));
        words.addAll(List.of("--target", pid, "--wd=" + TestCluster.ROOT));
        words.addAll(command);
        return words.toArray(String[]::new);
    }

    private ExternalCommand.Result run(List<String> command) {
        return ExternalCommand.of(inside(command))
                .with(Map.of("KAPTAN_DIST", TestCluster.ROOT + "/standalone/target/kaptan"))
                .run(LONGEST);
    }

    @Override
    public void close() {
        try (namespaces) {
            kaptan("reset", "--force"); // the others may be gone
        }
    }
}
