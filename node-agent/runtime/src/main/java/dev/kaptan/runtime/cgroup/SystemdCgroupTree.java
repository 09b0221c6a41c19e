package dev.kaptan.runtime.cgroup;

import static dev.kaptan.runtime.cgroup.CgroupLimits.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Manages cgroups as systemd slices, named as by the kubelet (systemd.slice(5) and
 * systemd.resource-control(5)). Limits go through systemd, which would overwrite values that were
 * written to the files.
 */
record SystemdCgroupTree(CgroupMounts mounts, RootCommands root) implements CgroupTree {
    private static final String SLICE = ".slice";

    /** Creates nothing: systemd starts a slice and its ancestors with the first unit in it. */
    @Override
    public String create(CgroupName name) {
        return unit(name.parts());
    }

    private static String unit(List<String> parts) {
        return prefix(parts) + SLICE;
    }

    /** A hyphen separates the levels, so that in a name becomes an underscore. */
    private static String prefix(List<String> parts) {
        return parts.stream().map(part -> part.replace('-', '_')).collect(Collectors.joining("-"));
    }

    @Override
    public String path(CgroupName name) {
        return IntStream.rangeClosed(1, name.parts().size())
                .mapToObj(depth -> "/" + unit(name.parts().subList(0, depth)))
                .collect(Collectors.joining());
    }

    /** Rounds the quota up, because systemd stores it in whole percent. */
    @Override
    public void limit(CgroupName name, CgroupLimits limits) throws IOException {
        long percent = Math.ceilDiv(limits.cpuQuotaMicros(), CgroupLimits.PERIOD_MICROS / 100);
        systemctl(
                "set-property",
                "--runtime",
                unit(name.parts()),
                "MemoryMax=" + format(limits.memoryBytes(), "infinity"),
                "TasksMax=" + format(limits.pids(), "infinity"),
                "CPUWeight=" + limits.cpuWeight(),
                "CPUQuota=" + (percent == 0 ? "" : percent + "%"));
    }

    @Override
    public List<String> children(CgroupName name) throws IOException {
        var start = prefix(name.parts()) + "-";
        return mounts.children(path(name)).stream()
                .filter(each -> each.startsWith(start) && each.endsWith(SLICE))
                .map(each -> each.substring(start.length(), each.length() - SLICE.length()))
                .map(each -> each.replace('_', '-'))
                .toList();
    }

    /** Also deletes the files in which systemd keeps the limits. */
    @Override
    public void remove(CgroupName name) throws IOException {
        if (mounts.existing(path(name)).isEmpty()) {
            return;
        }
        var revert = new ArrayList<>(List.of("revert", "--no-reload"));
        addUnits(name, revert);
        systemctl(revert.toArray(String[]::new));
        systemctl("stop", unit(name.parts()));
    }

    private void addUnits(CgroupName name, List<String> units) throws IOException {
        units.add(unit(name.parts()));
        for (var child : children(name)) {
            addUnits(name.child(child), units);
        }
    }

    /** In a container, systemctl would take itself to be in a chroot, and do nothing. */
    private void systemctl(String... arguments) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                "env",
                                "SYSTEMD_OFFLINE=0",
                                "SYSTEMD_IGNORE_CHROOT=1",
                                "systemctl",
                                "--no-ask-password"));
        command.addAll(List.of(arguments));
        root.runAsRoot(command);
    }
}
