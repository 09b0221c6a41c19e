package dev.kaptan.agent.node;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Collects information about the node from the container runtime, the kernel and the disk. */
public final class NodeInfoCollector {
    private static final HugetlbCapacityReader HUGE_PAGES =
            new HugetlbCapacityReader(Path.of("/sys/kernel/mm/hugepages"));

    private final ContainerRuntime runtime;
    private final Path dataDir;
    private final Supplier<@Nullable String> engineWaitReason;
    private final Supplier<@Nullable String> notReadyReason;
    private final Supplier<Set<PressureCondition>> conditions;
    private final Supplier<@Nullable NetworkRulesProblem> rulesFailure;

    /**
     * @param engineWaitReason why the embedded container engine has not started yet, or null
     * @param notReadyReason why the node is not ready although its engine responds, or null
     * @param conditions the node's pressure conditions
     * @param rulesFailure why the host's nftables rules are not installed; null if they are
     */
    public NodeInfoCollector(
            ContainerRuntime runtime,
            Path dataDir,
            Supplier<@Nullable String> engineWaitReason,
            Supplier<@Nullable String> notReadyReason,
            Supplier<Set<PressureCondition>> conditions,
            Supplier<@Nullable NetworkRulesProblem> rulesFailure) {
        this.rulesFailure = rulesFailure;
        this.notReadyReason = notReadyReason;
        this.conditions = conditions;
        this.runtime = runtime;
        this.dataDir = dataDir;
        this.engineWaitReason = engineWaitReason;
    }

    /** Returns the host's boot ID, or "" if the system has none. */
    public static String bootId() {
        return firstLine("/proc/sys/kernel/random/boot_id");
    }

    ObservedNode collect() {
        var disk = dataDir.toFile();
        long total = disk.getTotalSpace();
        var pressures = conditions.get();
        var pages = HUGE_PAGES.bytes();
        var machineId = firstLine("/etc/machine-id");
        var boot = bootId();
        var rules = rulesFailure.get();
        try {
            return new ObservedNode(
                    runtime.info(),
                    notReadyReason.get(),
                    runtime.images(),
                    total,
                    pages,
                    pressures,
                    machineId,
                    boot,
                    rules);
        } catch (ContainerRuntimeException failure) {
            return new ObservedNode(
                    null,
                    runtimeDownMessage(failure),
                    List.of(),
                    total,
                    pages,
                    pressures,
                    machineId,
                    boot,
                    rules);
        }
    }

    private String runtimeDownMessage(ContainerRuntimeException failure) {
        var news = engineWaitReason.get();
        return "container runtime is down: " + (news == null ? failure.getMessage() : news);
    }

    private static String firstLine(String file) {
        var line = readLine(Path.of(file));
        return line == null ? "" : line;
    }

    private static @Nullable String readLine(Path file) {
        try (var lines = Files.lines(file)) {
            return lines.findFirst().orElse(null);
        } catch (IOException absent) {
            return null;
        }
    }
}
