package dev.kaptan.agent.eviction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the threads of containers. Engines put the id of a container into the name of its control
 * group.
 *
 * @param kernel {@code /proc}
 */
public record ContainerThreadCounter(Path kernel) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

    /** By the container's id; without those that the agent does not see. */
    Map<String, Long> count() {
        var threads = new HashMap<String, Long>();
        try (var processes = Files.newDirectoryStream(kernel, "[0-9]*")) {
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
            // it takes no ids any more
        }
    }
}
