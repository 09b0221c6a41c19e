package dev.kaptan.agent.eviction;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Measures the memory of containers that have no memory cgroup. A container's processes are its
 * first one, those that share its mount namespace, as after an exec, and their descendants.
 *
 * @param procDir the path of {@code /proc}
 */
public record ProcessMemoryReader(Path procDir) {

    /** Pages that processes share count once. The page cache does not count. */
    private static final Pattern SHARES =
            Pattern.compile("(?m)^(?:Pss_Anon|Pss_Shmem|SwapPss): +(\\d+) kB$");

    private static final Pattern OWN = Pattern.compile("(?m)^RssAnon:\\s+(\\d+) kB$");

    /**
     * Returns the bytes that each container uses.
     *
     * @param containers the ID of each one's first process
     */
    Map<Long, Long> read(Collection<Long> containers) {
        var byNamespace = new HashMap<String, Set<Long>>();
        var children = new HashMap<Long, Set<Long>>();
        ProcessHandle.allProcesses()
                .forEach(process -> {
                    byNamespace
                            .computeIfAbsent(namespace(process.pid()), first -> new HashSet<>())
                            .add(process.pid());
                    process.parent()
                            .ifPresent(parent ->
                                    children.computeIfAbsent(parent.pid(), first -> new HashSet<>())
                                            .add(process.pid()));
                });
        // A container that is still starting, or has entered the host, does not own the host's
        // processes.
        byNamespace
                .keySet()
                .removeAll(List.of("", namespace(1), namespace(ProcessHandle.current().pid())));
        var usage = new HashMap<Long, Long>();
        for (long first : containers) {
            var members = new HashSet<Long>();
            var next = new ArrayDeque<>(byNamespace.getOrDefault(namespace(first), Set.of(first)));
            for (var pid = next.poll(); pid != null; pid = next.poll()) {
                if (members.add(pid)) {
                    next.addAll(children.getOrDefault(pid, Set.of()));
                }
            }
            usage.put(first, bytes(members));
        }
        return usage;
    }

    /** Another user's shares cannot be read, but the largest process is a lower bound. */
    private long bytes(Set<Long> processes) {
        long shares = processes.stream().mapToLong(pid -> sum(pid, "smaps_rollup", SHARES)).sum();
        return Math.max(
                shares,
                processes.stream().mapToLong(pid -> sum(pid, "status", OWN)).max().orElse(0));
    }

    private long sum(long pid, String file, Pattern kilobytes) {
        try {
            var text =
                    Files.readString(
                            procDir.resolve(pid + "/" + file), StandardCharsets.ISO_8859_1);
            return 1024
                    * kilobytes
                            .matcher(text)
                            .results()
                            .mapToLong(each -> Long.parseLong(each.group(1)))
                            .sum();
        } catch (IOException exited) {
            return 0;
        }
    }

    private String namespace(long pid) {
        try {
            return Files.readSymbolicLink(procDir.resolve(pid + "/ns/mnt")).toString();
        } catch (IOException exited) {
            return "";
        }
    }
}
