package dev.kaptan.agent.eviction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the threads of each container. Processes are mapped to containers by the container ID in
 * their cgroup path.
 *
 * @param procDir the path of {@code /proc}
 */
public record ContainerThreadCounter(Path procDir) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    /** Returns the thread counts by container ID, omitting containers that the agent cannot see. */
    Map<String, Long> count() {
        var threads = new HashMap<String, Long>();
        try (var processes = Files.newDirectoryStream(procDir, "[0-9]*")) {
            for (var process : processes) {
                add(process, threads);
            }
        } catch (IOException notLinux) {
            return Map.of();
        }
        return threads;
    }

    private static void add(Path process, Map<String, Long> threads) {
        try (var tasks = Files.list(process.resolve("task"))) {
            var id = ID.matcher(Files.readString(process.resolve("cgroup")));
            if (id.find()) {
                threads.merge(id.group(), tasks.count(), Long::sum);
            }
        } catch (IOException ended) {
            // The process has exited and no longer uses any PIDs.
        }
    }
}
