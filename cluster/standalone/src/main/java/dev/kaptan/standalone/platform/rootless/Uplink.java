package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.helpers.net.SocketTable;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.Rootless.HostFact;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.platform.ExternalPrograms;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final String OPTIONS =
            "--quiet --stderr --runas 0:0 --no-netns-quit --config-net --ns-ifname "
                    + Rootless.UPLINK
                    + " --address 169.254.78.2 --netmask 30 --gateway 169.254.78.1 --no-map-gw"
                    + " --no-dhcp --no-dhcpv6 -t none -u none -T none -U none --mtu "
                    + Rootless.MTU;

    /**
     * Takes a network namespace, the program and a name of standard output, and prints pasta's pid.
     * The AppArmor profile of a packaged pasta denies it most paths, so it gets the namespace as
     * its input and writes no file. It keeps its output open, so only one line is read. The
     * namespace's member ends with its pipe.
     */
    static final String SCRIPT =
            """
            nsenter --net="$1" sh -c 'echo $$; exec yes 2>/dev/null' | {
                read -r member && exec <"/proc/$member/ns/net" &&
                    exec "$2" %s --netns /proc/self/fd/0 --pid "$3"
            } | grep -m 1 .
            """
                    .formatted(OPTIONS);

    public boolean isUp() {
        return Files.exists(Path.of("/sys/class/net", Rootless.UPLINK));
    }

    /** Starts pasta, and records whether that worked. Call it on the host's network. */
    public void start() throws IOException, InterruptedException {
        stop(); // one that serves earlier namespaces
        var failure = deviceProblem();
        if (failure == null) {
            failure = run();
        }
        HostFact.UPLINK_FAILURE.record(
                failure == null ? "" : "Pods and image pulls cannot reach other hosts: " + failure);
    }

    /** Returns why pasta did not start, or null. The name of its output identifies its process. */
    private @Nullable String run() throws IOException, InterruptedException {
        var output = Path.of(pidFile + ".out");
        Files.deleteIfExists(output);
        Files.createSymbolicLink(output, Path.of("/dev/stdout"));
        try {
            var program = Files.exists(fetched) ? fetched.toString() : "pasta";
            var result =
                    Program.of(
                                    "sh",
                                    "-c",
                                    SCRIPT,
                                    "kaptan",
                                    Rootless.NETWORK.toString(),
                                    program,
                                    output.toString())
                            .await();
            if (!result.succeeded()) {
                return describe(result.output());
            }
            var pid =
                    result.output()
                            .lines()
                            .filter(line -> line.matches("[0-9]+"))
                            .findFirst()
                            .orElseThrow();
            try {
                DurableFiles.write(pidFile, pid + "\n");
            } catch (IOException e) {
                ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
                throw e;
            }
            return null;
        } finally {
            Files.delete(output);
        }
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
