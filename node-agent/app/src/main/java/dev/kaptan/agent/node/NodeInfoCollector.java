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

/** Finds out what the node is: from the engine, the kernel and the disk. */
public final class NodeInfoCollector {
    private static final HugePages HUGE_PAGES = new HugePages(Path.of("/sys/kernel/mm/hugepages"));

    private final ContainerRuntime runtime;
    private final Path dataDir;
    private final Supplier<@Nullable String> engineNews;
    private final Supplier<@Nullable String> obstacle;
    private final Supplier<Set<PressureCondition>> conditions;
    private final Supplier<@Nullable String> rulesFailure;

    /**
     * @param engineNews what an engine waits for that is being set up; null for nothing
     * @param obstacle why the node is not ready although its engine answers; null for nothing
     * @param conditions what the node runs short of
     * @param rulesFailure why the packet rules of the host are not installed; null if they are
     */
    public NodeInfoCollector(
            ContainerRuntime runtime,
            Path dataDir,
            Supplier<@Nullable String> engineNews,
            Supplier<@Nullable String> obstacle,
            Supplier<Set<PressureCondition>> conditions,
            Supplier<@Nullable String> rulesFailure) {
        this.rulesFailure = rulesFailure;
        this.obstacle = obstacle;
        this.conditions = conditions;
        this.runtime = runtime;
        this.dataDir = dataDir;
        this.engineNews = engineNews;
    }

    /** Names the machine's boot; "" where the system has no such name. */
    public static String boot() {
        return firstLine("/proc/sys/kernel/random/boot_id");
    }

    ObservedNode find() {
        var disk = dataDir.toFile();
        long total = disk.getTotalSpace();
        var pressures = conditions.get();
        var pages = HUGE_PAGES.bytes();
        var machine = firstLine("/etc/machine-id");
        var boot = boot();
        var rules = rulesFailure.get();
        try {
            return new ObservedNode(
                    runtime.info(),
                    obstacle.get(),
                    runtime.images(),
                    total,
                    pages,
                    pressures,
                    machine,
                    boot,
                    rules);
        } catch (ContainerRuntimeException failure) {
            return new ObservedNode(
                    null, words(failure), List.of(), total, pages, pressures, machine, boot, rules);
        }
    }

    private String words(ContainerRuntimeException failure) {
        var news = engineNews.get();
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
