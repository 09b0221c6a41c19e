package dev.kaptan.runtime.adapter;

import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.SandboxSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Settings that every engine is given explicitly, because its own default depends on its version.
 */
public final class ContainerDefaults {
    /** The paths that the kubelet masks in unprivileged containers (procMount: Default). */
    public static final List<String> MASKED_PATHS =
            withThermalCounters(
                    "/proc/asound",
                    "/proc/acpi",
                    "/proc/interrupts",
                    "/proc/kcore",
                    "/proc/keys",
                    "/proc/latency_stats",
                    "/proc/timer_list",
                    "/proc/timer_stats",
                    "/proc/sched_debug",
                    "/proc/scsi",
                    "/sys/firmware",
                    "/sys/devices/virtual/powercap");

    public static final List<String> READ_ONLY_PATHS =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    public static final String PING_GROUPS = "net.ipv4.ping_group_range";

    /**
     * The defaults of containerd 2: any user may listen on any port and ping, and {@code ::1}
     * exists.
     */
    private static final Map<String, String> SYSCTLS =
            Map.of(
                    "net.ipv4.ip_unprivileged_port_start",
                    "0",
                    PING_GROUPS,
                    "0 2147483647",
                    "net.ipv6.conf.lo.disable_ipv6",
                    "0");

    private ContainerDefaults() {}

    private static List<String> withThermalCounters(String... others) {
        var paths = new ArrayList<>(List.of(others));
        try (var cpus = Files.newDirectoryStream(Path.of("/sys/devices/system/cpu"), "cpu[0-9]*")) {
            for (var cpu : cpus) {
                var counters = cpu.resolve("thermal_throttle");
                if (Files.exists(counters)) {
                    paths.add(counters.toString());
                }
            }
        } catch (IOException notLinux) {
            return List.of(others);
        }
        return List.copyOf(paths);
    }

    /**
     * Returns a sandbox's sysctls, with the defaults that it does not override and the kernel has.
     */
    public static Map<String, String> sysctls(SandboxSpec spec) {
        var sysctls = new HashMap<String, String>(spec.hostNetwork() ? Map.of() : SYSCTLS);
        sysctls.keySet()
                .removeIf(name -> !Files.exists(Path.of("/proc/sys", name.replace('.', '/'))));
        if (spec.userNamespace() || !UserNamespace.isInitial()) {
            sysctls.remove(PING_GROUPS); // the kernel rejects IDs that are not mapped
        }
        if (spec.sysctls().containsKey("net.ipv6.conf.all.disable_ipv6")) {
            sysctls.remove("net.ipv6.conf.lo.disable_ipv6");
        }
        sysctls.putAll(spec.sysctls());
        return sysctls;
    }
}
