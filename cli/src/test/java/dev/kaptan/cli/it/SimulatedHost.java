package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A simulated host with its own hostname, network and container engine, built from Linux
 * namespaces, in which {@code ./kaptan} runs unmodified. It can reach only the hosts that it is
 * connected to.
 */
final class SimulatedHost implements AutoCloseable {

    /** Covers a restart that waits for two others on a busy host. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Path PLUGINS =
            Path.of(
                    System.getenv()
                            .getOrDefault("KAPTAN_TEST_CNI", "/usr/local/lib/kaptan-test/cni"));

    private final String name;
    private final String address;
    private final Path dataDirectory;
    private final ExternalCommand.BackgroundProcess namespaces;
    private final String pid;
    private final Map<String, String> environment =
            new HashMap<>(Map.of("KAPTAN_DIST", LaunchedCluster.DIST.toString()));
    private String launcher = "./kaptan";

    /**
     * @param address an address in a /24 network
     */
    SimulatedHost(String name, String address, Path dataDirectory) {
        this.name = name;
        this.address = address;
        this.dataDirectory = dataDirectory;
        // Each host gets its own /var/lib/kaptan, which the clusters of a host share. A mount at
        // that path would disappear when the last outer cluster removes the directory. The host
        // also needs its own /sys to see its network devices.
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
        namespaces =
                ExternalCommand.of("unshare", "--net", "--mount", "--uts", "sh", "-ec", begin)
                        .start();
        namespaces.awaitOutput(" made", TIMEOUT);
        pid = namespaces.output().split(" ")[0];
    }

    static boolean isSupported() {
        return Files.isExecutable(PLUGINS.resolve("bridge"))
                && ExternalCommand.of("unshare", "--net", "--mount", "--uts", "hostname", "trial")
                                .run(TIMEOUT)
                                .exitCode()
                        == 0;
    }

    /** Connects two hosts with a veth pair. */
    void wireTo(SimulatedHost other) {
        var link = "ip link add lan netns %s type veth peer name lan netns %s";
        ExternalCommand.of(link.formatted(pid, other.pid).split(" ")).run(TIMEOUT).orThrow();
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

    /** Like {@link #wireTo}, for more than two hosts. */
    void plugInto(SimulatedRouter network) {
        network.plug(pid, gateway());
        shell("ip address add %s/24 dev lan\nip link set lan up".formatted(address));
        reconnect();
    }

    void disconnect() {
        shell("ip link set lan down");
    }

    /** Restores the routes too, which are lost when a link goes down. */
    void reconnect(SimulatedHost other) {
        shell("ip link set lan up\nip route replace default via " + other.address);
    }

    void reconnect() {
        shell("ip link set lan up\nip route replace default via " + gateway());
    }

    private String gateway() {
        return address.substring(0, address.lastIndexOf('.')) + ".254";
    }

    /** Returns whether the host routes packets to an address through the given device. */
    boolean routesVia(String device, String other) {
        return run(List.of("ip", "route", "get", other)).output().contains(" dev " + device);
    }

    /** Runs later commands with this program in place of {@code ./kaptan}. */
    void use(Path kaptan, Map<String, String> variables) {
        launcher = kaptan.toString();
        environment.clear();
        environment.putAll(variables);
    }

    /** Runs the last of the printed join commands that contain the given text. */
    ExternalCommand.Result tryJoin(String printed, String text, String... options) {
        var line =
                printed.lines()
                        .filter(each -> each.contains("kaptan join ") && each.contains(text));
        var words = Stream.of(line.toList().getLast().strip().split(" ")).skip(2);
        return tryKaptan("join", Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    /** Writes an archive of busybox:1.36 to a directory, and returns its path. */
    static String saveBusybox(Path directory) {
        var archive = directory.resolve("busybox.tar").toString();
        ExternalCommand.of("docker", "save", "-o", archive, "busybox:1.36").run(TIMEOUT).orThrow();
        return archive;
    }

    void apply(String manifest) throws IOException {
        plainKubectl(
                        "apply",
                        "-f",
                        Files.writeString(dataDirectory.resolveSibling(name + ".yaml"), manifest)
                                .toString())
                .orThrow();
    }

    /** Runs kubectl without starting a JVM. */
    ExternalCommand.Result plainKubectl(String... args) {
        var command = Stream.of("kubectl", "--kubeconfig=" + dataDirectory.resolve("kubeconfig"));
        return run(Stream.concat(command, Stream.of(args)).toList());
    }

    Path dataDirectory() {
        return dataDirectory;
    }

    ExternalCommand.BackgroundProcess startShell(String script) {
        return command(List.of("sh", "-c", script)).start();
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    /** Runs {@code ./kaptan}, which must succeed, and returns its output. */
    String kaptan(String command, String... more) {
        return tryKaptan(command, more).orThrow();
    }

    ExternalCommand.Result tryKaptan(String command, String... more) {
        var args = new ArrayList<>(List.of(launcher, command));
        args.addAll(List.of("--data-dir", dataDirectory.toString()));
        args.addAll(List.of(more));
        return run(args);
    }

    /** Starts {@code ./kaptan} in the background. */
    ExternalCommand.BackgroundProcess startKaptan(String command, String option) {
        return command(List.of(launcher, command, option, "--data-dir=" + dataDirectory)).start();
    }

    String kubectl(String... args) {
        return kaptan("kubectl", args).strip();
    }

    /** Runs kubectl and returns its output, including errors. */
    String tryKubectl(String... args) {
        var all = new ArrayList<>(List.of(launcher, "kubectl"));
        all.addAll(List.of("--data-dir", dataDirectory.toString(), "--request-timeout=20s"));
        all.addAll(List.of(args));
        return run(all).output().strip();
    }

    /** Returns the response body; empty if the server does not respond. */
    String httpGet(String host) {
        return run(List.of("curl", "-sS", "--max-time", "5", "http://" + host + "/")).output();
    }

    /**
     * Requests a URL in a loop. Each output line has the time in milliseconds and whether the
     * request succeeded.
     */
    ExternalCommand.BackgroundProcess requestContinuously(String host) {
        var script =
                """
                while :; do
                  begin=$(date +%%s%%3N)
                  if curl -sf -o /dev/null --max-time 1 http://%s/; then echo $begin yes; else echo $begin no; fi
                done
                """;
        return ExternalCommand.of(inside(List.of("sh", "-c", script.formatted(host)))).start();
    }

    /** Runs a script, which must succeed, and returns its output. */
    String shell(String script) {
        return run(List.of("sh", "-ec", script)).orThrow();
    }

    private String[] inside(List<String> command) {
        var args = new ArrayList<>(List.of("nsenter", "--net", "--mount", "--uts"));
        args.addAll(List.of("--target", pid, "--wd=" + LaunchedCluster.ROOT));
        args.addAll(command);
        return args.toArray(String[]::new);
    }

    ExternalCommand.Result run(List<String> command) {
        return command(command).run(TIMEOUT);
    }

    ExternalCommand command(List<String> command) {
        return ExternalCommand.of(inside(command)).with(environment);
    }

    /** Removes the namespaces of a host whose clusters the caller has reset. */
    void destroy() {
        namespaces.close();
    }

    @Override
    public void close() {
        try (namespaces) {
            kaptan("reset", "--force"); // the other hosts may be gone
        }
    }
}
