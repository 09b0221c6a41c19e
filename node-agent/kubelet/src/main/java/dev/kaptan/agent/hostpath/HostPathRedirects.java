package dev.kaptan.agent.hostpath;

import dev.kaptan.runtime.Mount;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Shows Pods a node's own directories under the paths that add-ons expect, such as {@code
 * /var/log/pods}. Several nodes and clusters share a host, so none can use the host's.
 */
public final class HostPathRedirects {

    private static final Logger LOG = LoggerFactory.getLogger(HostPathRedirects.class);

    private final Map<Path, Path> byStandardPath;

    public HostPathRedirects(Map<Path, Path> byStandardPath) {
        this.byStandardPath = new TreeMap<>(byStandardPath);
    }

    /** Maps a path in a standard directory to this node's. Returns others unchanged. */
    public Path toHostPath(Path named) {
        var path = named.normalize();
        for (var each : byStandardPath.entrySet()) {
            if (path.startsWith(each.getKey())) {
                return each.getValue().resolve(each.getKey().relativize(path));
            }
        }
        return named;
    }

    /** Creates the node's directory that holds a result of {@link #toHostPath}, if there is one. */
    public void createFor(Path hostPath) throws IOException {
        for (var own : byStandardPath.values()) {
            if (hostPath.startsWith(own)) {
                Files.createDirectories(own);
            }
        }
    }

    /** Returns whether {@link #withNodeDirectories} changes a mount. */
    public boolean hasDirectoriesIn(Mount mount) {
        return !standardPathsIn(Path.of(mount.hostPath())).isEmpty();
    }

    /** A mount of {@code /} has none: it shows the host as it is. */
    private List<Path> standardPathsIn(Path directory) {
        var mounted = directory.normalize();
        return byStandardPath.keySet().stream()
                .filter(path -> mounted.getNameCount() > 0 && path.startsWith(mounted))
                .toList();
    }

    /**
     * Returns the mount of a parent, such as {@code /var/log}, followed by those that add this
     * node's directories to it. Creates their mount points on the host, because a runtime cannot in
     * a read-only mount. If that is denied, a directory of the node replaces their direct parent.
     */
    public List<Mount> withNodeDirectories(Mount parent) {
        var mounted = Path.of(parent.hostPath()).normalize();
        var shown = shownAs(mounted);
        var mounts = new ArrayList<Mount>();
        mounts.add(
                shown.equals(mounted)
                        ? parent
                        : mount(shown, Path.of(parent.containerPath()), parent.readOnly()));
        for (var standard : standardPathsIn(mounted)) {
            var own = toHostPath(standard);
            var relative = mounted.relativize(standard);
            if (create(own) && create(shown.resolve(relative))) {
                mounts.add(
                        mount(
                                own,
                                Path.of(parent.containerPath()).resolve(relative),
                                parent.readOnly()));
            }
        }
        return mounts;
    }

    /** Returns what Pods miss in a mount of a directory, as a sentence, or null. */
    public @Nullable String differenceIn(Path directory) {
        var missing = withoutMountPoints(directory);
        if (missing.isEmpty()) {
            return null;
        }
        var shown = shownAs(directory.normalize());
        return (shown.equals(directory.normalize())
                        ? "%s lacks the node's directories".formatted(directory)
                        : "%s is the node's %s, without the host's files"
                                .formatted(directory, shown))
                + ", because only root may create their mount points: sudo mkdir -p "
                + missing.stream().map(Path::toString).collect(Collectors.joining(" "));
    }

    private List<Path> withoutMountPoints(Path directory) {
        return standardPathsIn(directory).stream().filter(each -> !create(each)).toList();
    }

    private Path shownAs(Path mounted) {
        return withoutMountPoints(mounted).stream()
                .filter(standard -> mounted.equals(standard.getParent()))
                .findFirst()
                .map(standard ->
                        toHostPath(standard).resolveSibling("host-" + mounted.getFileName()))
                .orElse(mounted);
    }

    private static Mount mount(Path onHost, Path inContainer, boolean readOnly) {
        return new Mount(
                onHost.toString(), inContainer.toString(), readOnly, Mount.Propagation.NONE, false);
    }

    private static boolean create(Path directory) {
        try {
            Files.createDirectories(directory);
            return true;
        } catch (IOException e) {
            LOG.debug("Failed to create {}", directory, e);
            return false;
        }
    }
}
