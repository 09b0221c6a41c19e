package dev.kaptan.agent.csi;

import dev.kaptan.agent.hostpath.HostPathRedirects;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.Sha256;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The directory that Pods see as {@code /var/lib/kubelet}, the path that CSI driver manifests
 * expect. Each node has its own, so that several nodes or kubelets on one host do not conflict. It
 * holds sockets and mounts, never volume data.
 */
public final class KubeletDirectory {

    private static final Path STANDARD_PATH = Path.of("/var/lib/kubelet");

    /** Allows only names that cannot cause path traversal. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][-.\\w]*");

    private static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS =
            PosixFilePermissions.fromString("rwxr-x---");

    private static final String PUBLISHED = "volumes/kubernetes.io~csi";

    private final Path root;

    /**
     * @param root the directory's path on the host
     */
    public KubeletDirectory(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    /**
     * Creates this directory, private to the agent, and the subdirectories that CSI drivers expect.
     */
    public void create() throws IOException {
        if (!Files.isDirectory(root)) {
            Files.createDirectories(root.resolveSibling(""));
            Files.createDirectory(
                    root, PosixFilePermissions.asFileAttribute(DIRECTORY_PERMISSIONS));
        }
        for (var name : List.of("pods", "plugins", "plugins_registry")) {
            Files.createDirectories(root.resolve(name));
        }
    }

    /**
     * Maps a path under {@code /var/lib/kubelet} to this directory. Returns other paths unchanged.
     */
    public Path toHostPath(Path named) {
        return new HostPathRedirects(Map.of(STANDARD_PATH, root)).toHostPath(named);
    }

    /** Returns whether the host path is inside this directory. */
    public boolean contains(Path path) {
        return path.startsWith(root);
    }

    /**
     * Makes mounts that a container creates in this directory propagate to the host.
     *
     * @throws IOException if the agent is not allowed to mount
     */
    public void makeSharedMount() throws IOException {
        var failure = HostMounts.makeShared(root);
        if (failure != null) {
            throw new IOException(
                    "mounts below %s cannot be shared with containers: %s"
                            .formatted(root, failure));
        }
    }

    /** Translates a host path in this directory to the path that drivers see. */
    String toDriverPath(Path path) {
        return STANDARD_PATH.resolve(root.relativize(path)).toString();
    }

    /** Returns the directory that has one for each Pod, by UID. */
    public Path pods() {
        return root.resolve("pods");
    }

    /** Returns the directory in which plugins create their registration sockets. */
    public Path registry() {
        return root.resolve("plugins_registry");
    }

    /** Returns the directory of the sockets of device plugins. */
    public Path devicePlugins() {
        return root.resolve("device-plugins");
    }

    /** Returns the directory of the podresources API's socket. */
    public Path podResources() {
        return root.resolve("pod-resources");
    }

    /** Returns the directory in which a driver stages a volume for all Pods of the node. */
    CsiVolumeDirectory staged(String driver, String handle) {
        var place =
                "plugins/kubernetes.io/csi/" + requireValidName(driver) + "/" + Sha256.hex(handle);
        return new CsiVolumeDirectory(root.resolve(place), "globalmount");
    }

    /**
     * Returns the directory in which a driver publishes a volume for one Pod.
     *
     * @param name the name of the PersistentVolume or of the Pod's volume
     */
    CsiVolumeDirectory published(String podUid, String name) {
        return new CsiVolumeDirectory(
                pods().resolve(requireValidName(podUid))
                        .resolve(PUBLISHED)
                        .resolve(requireValidName(name)),
                "mount");
    }

    private static String requireValidName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is not a valid directory name");
        }
        return name;
    }

    /**
     * Returns the publish directories of a Pod's volumes, including incompletely published ones.
     */
    List<CsiVolumeDirectory> publishedOf(String podUid) throws IOException {
        var places = new ArrayList<CsiVolumeDirectory>();
        for (var name : children(pods().resolve(requireValidName(podUid)).resolve(PUBLISHED))) {
            places.add(published(podUid, name));
        }
        return places;
    }

    /** Returns the publish directories of all Pods. */
    List<CsiVolumeDirectory> published() throws IOException {
        var places = new ArrayList<CsiVolumeDirectory>();
        for (var uid : children(pods())) {
            if (NAME.matcher(uid).matches()) {
                places.addAll(publishedOf(uid));
            }
        }
        return places;
    }

    /** Removes the empty parents of a removed volume directory. */
    void removeEmptyParents(CsiVolumeDirectory place) throws IOException {
        var pods = pods();
        for (var each = place.directory().getParent();
                each != null && !each.equals(pods);
                each = each.getParent()) {
            try {
                Files.deleteIfExists(each);
            } catch (DirectoryNotEmptyException used) {
                return;
            }
        }
    }

    private static List<String> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (var entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }
}
