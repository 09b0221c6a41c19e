package dev.kaptan.agent.hostpath;

import dev.kaptan.runtime.Mount;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

    /** Returns whether {@link #mountsInside} adds to a mount. */
    public boolean hasDirectoriesIn(Mount mount) {
        return !standardPathsIn(mount).isEmpty();
    }

    /** A mount of {@code /} has none: it shows the host as it is. */
    private List<Path> standardPathsIn(Mount mount) {
        var mounted = Path.of(mount.hostPath()).normalize();
        return byStandardPath.keySet().stream()
                .filter(path -> mounted.getNameCount() > 0 && path.startsWith(mounted))
                .toList();
    }

    /**
     * Returns the mounts that add this node's directories to a mount of a parent, such as {@code
     * /var/log}. Creates the mount points on the host, because a runtime cannot in a read-only
     * mount.
     */
    public List<Mount> mountsInside(Mount parent) {
        var mounted = Path.of(parent.hostPath()).normalize();
        var mounts = new ArrayList<Mount>();
        for (var standard : standardPathsIn(parent)) {
            var own = toHostPath(standard);
            if (createBoth(standard, own)) {
                var inside = Path.of(parent.containerPath()).resolve(mounted.relativize(standard));
                mounts.add(
                        new Mount(
                                own.toString(),
                                inside.toString(),
                                parent.readOnly(),
                                Mount.Propagation.NONE,
                                false));
            }
        }
        return mounts;
    }

    private static boolean createBoth(Path standard, Path own) {
        try {
            Files.createDirectories(own);
            Files.createDirectories(standard);
            return true;
        } catch (IOException e) {
            LOG.warn("A Pod does not see the node's {}: {}", standard, e.toString());
            return false;
        }
    }
}
