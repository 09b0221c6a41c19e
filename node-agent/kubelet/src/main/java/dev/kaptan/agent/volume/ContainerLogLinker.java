package dev.kaptan.agent.volume;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.cri.log.LogFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Maintains the links through which log collectors find each container's log, with the kubelet's
 * names. Not thread-safe.
 *
 * @param logFile returns the file to which the runtime writes a container's log, or null
 */
public record ContainerLogLinker(NodeLogDirectory logs, Function<String, @Nullable Path> logFile) {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerLogLinker.class);

    private static final String SUFFIX = ".log";
    private static final int MAX_FILE_NAME = 255;

    /** The path from {@code /var/log/containers} to {@code /var/log/pods}, as Pods see them. */
    private static final Path TO_PODS = Path.of("..", NodeLogDirectory.PODS);

    /** Links the logs of these containers, and removes the links of all others. */
    public void sync(List<Container> containers) {
        var missing = new HashMap<Path, Container>();
        containers.stream()
                .filter(container -> !(container.state() instanceof ContainerState.Created))
                .forEach(container -> missing.put(linkOf(container), container));
        try {
            logs.create();
            try (var links = Files.newDirectoryStream(logs.containers(), Files::isSymbolicLink)) {
                for (var link : links) {
                    if (missing.remove(link) == null) {
                        remove(link);
                    }
                }
            }
        } catch (IOException e) {
            LOG.debug("Failed to remove links to container logs", e);
        }
        missing.forEach(this::create);
    }

    /**
     * Returns containers by both paths of their logs, relative to {@code /var/log} as Pods see it.
     */
    public NavigableMap<String, Container> byPath(List<Container> containers) {
        var paths = new TreeMap<String, Container>();
        for (var container : containers) {
            if (!(container.state() instanceof ContainerState.Created)) {
                paths.put("containers/" + linkOf(container).getFileName(), container);
                paths.put(
                        NodeLogDirectory.PODS
                                + "/"
                                + logs.pods().relativize(expectedLog(container)),
                        container);
            }
        }
        return paths;
    }

    /**
     * Opens a container's log.
     *
     * @throws NoSuchFileException if it has none, or a Pod that mounts the directory has replaced
     *     it with a link
     */
    public InputStream open(Container container) throws IOException {
        var file = logFile.apply(container.id());
        if (file == null
                || (file.startsWith(logs.pods())
                        && !file.toRealPath()
                                .equals(
                                        logs.pods()
                                                .toRealPath()
                                                .resolve(logs.pods().relativize(file))))) {
            throw new NoSuchFileException(container.id());
        }
        return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
    }

    private Path expectedLog(Container container) {
        return new LogFiles(logs.pods())
                .directory(container.pod())
                .resolve(LogFiles.path(container.name(), container.attempt()));
    }

    private Path linkOf(Container container) {
        var pod = container.pod();
        var name =
                "%s_%s_%s-%s"
                        .formatted(pod.name(), pod.namespace(), container.name(), container.id());
        int length = Math.min(name.length(), MAX_FILE_NAME - SUFFIX.length());
        return logs.containers().resolve(name.substring(0, length) + SUFFIX);
    }

    private void create(Path link, Container container) {
        var expected = expectedLog(container);
        try {
            var actual = logFile.apply(container.id());
            if (actual == null) {
                return;
            }
            if (!actual.equals(expected)) { // Docker keeps logs in its own directory
                LogFiles.createDirectories(expected);
                Files.deleteIfExists(expected);
                Files.createSymbolicLink(expected, actual);
            }
            Files.createSymbolicLink(link, TO_PODS.resolve(logs.pods().relativize(expected)));
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("Failed to link the log of container {}", container.id(), e);
        }
    }

    private void remove(Path link) throws IOException {
        var target = Files.readSymbolicLink(link).normalize();
        if (target.startsWith(TO_PODS) && target.getNameCount() == 5) {
            var log = logs.pods().resolve(target.subpath(2, 5));
            if (Files.isSymbolicLink(log)) {
                Files.delete(log);
                LogFiles.removeDirectories(log);
            }
        }
        Files.delete(link);
    }
}
