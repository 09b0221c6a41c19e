package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.helpers.net.SocketTable;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.Rootless.HostFact;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.platform.ExternalPrograms;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The way from the cluster's network to other hosts: <a href="https://passt.top">pasta</a>, which
 * outlives the supervisor so that Pods keep their connections over a restart.
 *
 * @param fetched the program to use if it exists, in place of the host's
 */
public record Uplink(Path fetched, Path pidFile) {

    private static final Path TUN = Path.of("/dev/net/tun");

    /**
     * It forwards no ports, and does not lead Pods to the host's loopback. By default it would also
     * copy the host's address, which Pods could then not reach.
     */
    static final String OPTIONS =
            "--quiet --stderr --runas 0:0 --no-netns-quit --config-net --ns-ifname "
                    + Rootless.UPLINK
                    + " --address 169.254.78.2 --netmask 30 --gateway 169.254.78.1 --no-map-gw"
                    + " --no-dhcp --no-dhcpv6 -t none -u none -T none -U none --mtu "
                    + Rootless.MTU;

    public boolean isUp() {
        return Files.exists(Path.of("/sys/class/net", Rootless.UPLINK));
    }

    /** Starts pasta, and records whether that worked. Call it on the host's network. */
    public void start() throws IOException, InterruptedException {
        stop(); // one that serves earlier namespaces
        var failure = deviceProblem();
        if (failure == null) {
            var command =
                    new ArrayList<>(List.of(Files.exists(fetched) ? fetched.toString() : "pasta"));
            command.addAll(List.of(OPTIONS.split(" ")));
            command.addAll(
                    List.of("--netns", Rootless.NETWORK.toString(), "--pid", pidFile.toString()));
            var result = Program.of(command).await();
            failure = result.succeeded() ? null : describe(result.output());
        }
        HostFact.UPLINK_FAILURE.record(
                failure == null ? "" : "Pods and image pulls cannot reach other hosts: " + failure);
    }

    private String describe(String output) {
        return Files.exists(fetched) || ExternalPrograms.isInstalled("pasta")
                ? "pasta does not start: "
                        + output.lines()
                                .filter(line -> !line.endsWith("to syslog"))
                                .reduce("", (_, last) -> last)
                : "pasta is missing: install the package passt";
    }

    /** Returns why this user cannot have an uplink and what grants it, or null. */
    public static @Nullable String deviceProblem() {
        if (Files.isWritable(TUN)) {
            return null;
        }
        return Files.exists(TUN)
                ? "you may not open /dev/net/tun: sudo chmod 666 /dev/net/tun"
                : "/dev/net/tun is missing: sudo modprobe tun, or start the container with --device"
                        + " /dev/net/tun";
    }

    /** Records what the cluster cannot find out from its own network. Call it on the host's. */
    public static void recordLowestPort() throws IOException {
        var lowest = Path.of("/proc/sys/net/ipv4/ip_unprivileged_port_start");
        HostFact.LOWEST_PORT.record(
                Files.exists(lowest) ? Files.readAllLines(lowest).getFirst() : "1024");
    }

    /** Returns the sockets of the main thread's network. A virtual thread may be on either. */
    public static SocketTable hostSockets() {
        return new SocketTable(Path.of("/proc/self/net"));
    }

    /** Ends pasta. Idempotent. */
    public void stop() throws IOException {
        process().ifPresent(ProcessHandle::destroyForcibly);
        Files.deleteIfExists(pidFile);
    }

    private Optional<ProcessHandle> process() {
        try {
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            var command = Files.readString(Path.of("/proc/" + pid + "/cmdline"));
            return ProcessHandle.of(pid)
                    .filter(_ ->
                            command.contains(Rootless.UPLINK)
                                    && command.contains(pidFile.toString()));
        } catch (IOException | NumberFormatException missingOrStale) {
            return Optional.empty();
        }
    }
}
