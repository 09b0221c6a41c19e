package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.StatusRequest;
import dev.kaptan.cri.api.Cri.VersionResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.cgroup.HostCapabilities;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads the engine's version, and the host information from the kernel, because the CRI does not
 * provide it.
 */
final class CriRuntimeInfoReader {

    private final CriClient criClient;
    private final CriRuntimeHandlers handlers;
    private final Supplier<HostCapabilities> host;

    CriRuntimeInfoReader(
            CriClient criClient, CriRuntimeHandlers handlers, Supplier<HostCapabilities> host) {
        this.host = host;
        this.criClient = criClient;
        this.handlers = handlers;
    }

    RuntimeInfo read() {
        VersionResponse version = criClient.ping();
        var status =
                criClient.runtime(
                        Kind.OTHER, cri -> cri.status(StatusRequest.getDefaultInstance()));
        var features = features(version.getRuntimeName(), version.getRuntimeVersion());
        features.removeAll(host.get().missingFeatures());
        if (!status.getFeatures().getSupplementalGroupsPolicy()) {
            features.remove(RuntimeFeature.SUPPLEMENTAL_GROUPS_POLICY);
        }
        return new RuntimeInfo(
                version.getRuntimeName(),
                version.getRuntimeVersion(),
                version.getRuntimeApiVersion(),
                value("/etc/os-release", "PRETTY_NAME=").replace("\"", ""),
                text("/proc/sys/kernel/osrelease").strip(),
                "linux",
                GoArchitectures.architecture(System.getProperty("os.arch")),
                cpus(text("/sys/devices/system/cpu/online").strip()),
                Long.parseLong(value("/proc/meminfo", "MemTotal:").replace("kB", "").strip())
                        * 1024,
                features,
                handlers.of(status));
    }

    /**
     * Returns the features of an engine version. CDI counts as supported from containerd 2.0 and
     * CRI-O 1.28, which enable it by default.
     */
    static Set<RuntimeFeature> features(String engine, String version) {
        var numbers = version.replaceFirst("^v", "").split("[^0-9]+", -1);
        boolean knowsCdi =
                switch (engine) {
                    case "containerd" -> number(numbers, 0) >= 2;
                    case "cri-o" ->
                            number(numbers, 0) > 1
                                    || number(numbers, 0) == 1 && number(numbers, 1) >= 28;
                    default -> false;
                };
        return knowsCdi
                ? EnumSet.allOf(RuntimeFeature.class)
                : EnumSet.complementOf(EnumSet.of(RuntimeFeature.CDI));
    }

    private static int number(String[] numbers, int index) {
        return index < numbers.length && numbers[index].matches("[0-9]{1,9}")
                ? Integer.parseInt(numbers[index])
                : 0;
    }

    /** Returns the rest of the file's first line that starts with the key, or "unknown". */
    private static String value(String file, String key) {
        return text(file)
                .lines()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .findFirst()
                .orElse("unknown");
    }

    /** Counts the CPUs in a list of ranges, for example {@code 0-3,6}. */
    static int cpus(String online) {
        int count = 0;
        for (String range : online.split(",", -1)) {
            String[] ends = range.split("-", 2);
            count += Integer.parseInt(ends[ends.length - 1]) - Integer.parseInt(ends[0]) + 1;
        }
        return count;
    }

    private static String text(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.OTHER,
                    "cannot read %s on the host: %s".formatted(file, e.getMessage()),
                    e);
        }
    }
}
