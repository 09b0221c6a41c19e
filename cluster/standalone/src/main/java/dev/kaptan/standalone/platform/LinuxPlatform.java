package dev.kaptan.standalone.platform;

import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.linux.Rootless;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The platform for Linux, with systemd as the service manager. */
final class LinuxPlatform extends PosixPlatform {

    private static final int SIGSTOP = 19;
    private static final int SIGCONT = 18;
    private static final long MIN_FREE_MIB = 700;
    private static final long MIN_INOTIFY_INSTANCES = 512;
    private static final long MIN_INOTIFY_WATCHES = 65_536;

    /** For root, for an ordinary user, and for root in a container that denies namespaces. */
    private static final List<List<String>> NETWORK_ISOLATIONS =
            List.of(
                    List.of("unshare", "--net"),
                    List.of("unshare", "--map-root-user", "--net"),
                    List.of("setpriv", "--inh-caps=-all", "--bounding-set=-net_admin"));

    private final Path proc;

    /** Creates a platform that reads kernel settings from the procfs mounted at {@code proc}. */
    LinuxPlatform(Path proc) {
        super(SIGSTOP, SIGCONT);
        this.proc = proc;
    }

    @Override
    public boolean isContainerHost() {
        return true;
    }

    /** With autogroups, a nice value counts only within its session: see sched(7). */
    @Override
    public void lowerPriority() {
        super.lowerPriority();
        try {
            Files.writeString(proc.resolve("self/autogroup"), String.valueOf(LOWEST_PRIORITY));
        } catch (IOException withoutAutogroups) {
            // The nice value then suffices.
        }
    }

    @Override
    public List<String> networkIsolation() throws InterruptedException {
        for (var prefix : NETWORK_ISOLATIONS) {
            if (Program.of(Stream.concat(prefix.stream(), Stream.of("true")).toList())
                    .await()
                    .succeeded()) {
                return prefix;
            }
        }
        return List.of();
    }

    @Override
    public void startLoopback() {
        BridgeDevice.startLoopback();
    }

    @Override
    public Path parentErrorOutput() {
        return ProcessHandle.current()
                .parent()
                .map(parent -> proc.resolve(parent.pid() + "/fd/2"))
                .filter(Files::isWritable)
                .orElseGet(super::parentErrorOutput);
    }

    @Override
    public BootService bootService(String name, Path dataDirectory) {
        return SystemdService.of(name, dataDirectory, isRoot() && !Rootless.isEntered());
    }

    @Override
    public void checkHost(
            DoctorReportPrinter diagnosis, boolean simulated, boolean hasPods, Path networkTools)
            throws IOException, InterruptedException {
        checkMemory(diagnosis);
        checkInotify(diagnosis);
        checkResolver(diagnosis);
        if (simulated) {
            return;
        }
        // Check IP forwarding only if there are Pods: engines enable it with their first container.
        if (hasPods && sysctl("net/ipv4/ip_forward") == 0) {
            diagnosis.problem(
                    "IP forwarding is disabled, so Pods have no network: sudo sysctl"
                            + " net.ipv4.ip_forward=1");
        }
        if (isRoot()) {
            checkNft(diagnosis, networkTools);
        }
        var controllers = Path.of("/sys/fs/cgroup/cgroup.controllers");
        if (Files.exists(controllers) && !read(controllers).contains("memory")) {
            diagnosis.note(
                    "the memory cgroup controller is disabled, so memory limits are enforced only"
                        + " by eviction: add cgroup_enable=memory to the kernel command line and"
                        + " reboot");
        }
    }

    private void checkMemory(DoctorReportPrinter diagnosis) throws IOException {
        var available =
                Pattern.compile("MemAvailable:\\s*(\\d+)").matcher(read(proc.resolve("meminfo")));
        if (available.find()) {
            long mib = Long.parseLong(available.group(1)) / 1024;
            if (mib < MIN_FREE_MIB) {
                diagnosis.problem(
                        "only %d MiB of memory are free and a cluster needs %d: stop other programs"
                                .formatted(mib, MIN_FREE_MIB));
            } else {
                diagnosis.ok(mib + " MiB of memory are free");
            }
        }
    }

    private void checkInotify(DoctorReportPrinter diagnosis) throws IOException {
        if (sysctl("fs/inotify/max_user_instances") < MIN_INOTIFY_INSTANCES
                || sysctl("fs/inotify/max_user_watches") < MIN_INOTIFY_WATCHES) {
            diagnosis.note(
                    "with these inotify limits, many Pods may fail with \"too many open files\":"
                            + " sudo sysctl fs.inotify.max_user_instances=8192"
                            + " fs.inotify.max_user_watches=524288");
        } else {
            diagnosis.ok("inotify limits");
        }
    }

    private static void checkResolver(DoctorReportPrinter diagnosis) throws IOException {
        if (read(Path.of("/etc/resolv.conf"))
                .lines()
                .anyMatch(line -> line.startsWith("nameserver"))) {
            diagnosis.ok("DNS servers in /etc/resolv.conf");
        } else {
            diagnosis.problem(
                    "/etc/resolv.conf lists no DNS server, so images cannot be pulled: add one");
        }
    }

    private static void checkNft(DoctorReportPrinter diagnosis, Path networkTools)
            throws IOException {
        var failure = read(networkTools.resolve("failure")).strip();
        if (ExternalPrograms.isInstalled("nft")
                || Files.isExecutable(Path.of("/usr/sbin/nft"))
                || Files.isExecutable(networkTools.resolve("bin/nft"))) {
            diagnosis.ok("nft");
        } else if (failure.isEmpty() && ExternalPrograms.isInstalled("apt-get")) {
            diagnosis.ok("no nft: Kaptan downloads it");
        } else {
            diagnosis.problem(
                    "nft is missing, so NetworkPolicies are not enforced: "
                            + (failure.isEmpty() ? "install nftables" : failure));
        }
    }

    /** Reads a kernel setting; returns {@code Long.MAX_VALUE} if the kernel does not expose it. */
    private long sysctl(String name) throws IOException {
        var value = read(proc.resolve("sys").resolve(name)).strip();
        return value.isEmpty() ? Long.MAX_VALUE : Long.parseLong(value);
    }

    /**
     * Reads a procfs file line by line, because such files report no size and return data only on
     * the first read.
     */
    private static String read(Path file) throws IOException {
        return Files.isReadable(file)
                ? String.join("\n", Files.readAllLines(file, StandardCharsets.ISO_8859_1))
                : "";
    }

    @Override
    public @Nullable String kernelHostName() {
        try {
            return Files.readAllLines(proc.resolve("sys/kernel/hostname")).getFirst();
        } catch (IOException e) {
            return null;
        }
    }
}
