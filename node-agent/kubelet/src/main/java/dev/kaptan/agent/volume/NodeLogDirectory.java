package dev.kaptan.agent.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The directories that Pods see as {@code /var/log/pods} and {@code /var/log/containers}. Each node
 * has its own, so that a log collector reads only the logs of its node.
 *
 * @param pods holds {@code NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log}
 * @param containers holds a link to each of those files
 */
public record NodeLogDirectory(Path pods, Path containers) {

    static final String PODS = "pods";

    /** Returns the directories of the agent with this data directory. */
    public static NodeLogDirectory of(Path dataDir) {
        return new NodeLogDirectory(dataDir.resolve("logs"), dataDir.resolve("container-logs"));
    }

    /** Returns both directories by the paths under which Pods mount them. */
    public Map<Path, Path> byStandardPath() {
        return Map.of(Path.of("/var/log", PODS), pods, Path.of("/var/log/containers"), containers);
    }

    void create() throws IOException {
        Files.createDirectories(pods);
        Files.createDirectories(containers);
    }
}
