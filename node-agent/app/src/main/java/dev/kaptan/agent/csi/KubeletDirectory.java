package dev.kaptan.agent.csi;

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
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The directory that Pods see as {@code /var/lib/kubelet}, where manifests of CSI drivers look for
 * it. Each node has its own, so that neither the nodes of one machine nor another kubelet on it get
 * in each other's way. It holds sockets and mounts, never the data of a volume.
 */
public final class KubeletDirectory {

    private static final Path KNOWN_AS = Path.of("/var/lib/kubelet");

    /** No name may lead to another directory. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][-.\\w]*");

    private static final Set<PosixFilePermission> OWN =
            PosixFilePermissions.fromString("rwxr-x---");

    private static final String PUBLISHED = "volumes/kubernetes.io~csi";

    private final Path root;

    /**
     * @param root where it lies on the host
     */
    public KubeletDirectory(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    /** Makes the directories that manifests expect to be there, closed to other users. */
    public void make() throws IOException {
        if (!Files.isDirectory(root)) {
            Files.createDirectories(root.resolveSibling(""));
            Files.createDirectory(root, PosixFilePermissions.asFileAttribute(OWN));
        }
        for (var name : List.of("pods", "plugins", "plugins_registry")) {
            Files.createDirectories(root.resolve(name));
        }
    }

    /** Where a path lies on the host that a manifest or a driver names. */
    public Path onHost(Path named) {
        var path = named.normalize();
        return path.startsWith(KNOWN_AS) ? root.resolve(KNOWN_AS.relativize(path)) : named;
    }

    /** Whether it holds that path of the host. */
    public boolean holds(Path path) {
        return path.startsWith(root);
    }

    /**
     * Lets mounts that a container makes in this directory appear on the host.
     *
     * @throws IOException where the agent may not mount
     */
    public void share() throws IOException {
        var failure = HostMounts.share(root);
        if (failure != null) {
            throw new IOException(
                    "mounts below %s cannot be shared with containers: %s"
                            .formatted(root, failure));
        }
    }

    /** What drivers call a path of this directory. */
    String asKnown(Path path) {
        return KNOWN_AS.resolve(root.relativize(path)).toString();
    }

    /** Where plug-ins make the sockets by which they register. */
    public Path registry() {
        return root.resolve("plugins_registry");
    }

    /** Where a driver stages a volume for all Pods of the node. */
    CsiVolumeDirectory staged(String driver, String handle) {
        var place = "plugins/kubernetes.io/csi/" + named(driver) + "/" + Sha256.hex(handle);
        return new CsiVolumeDirectory(root.resolve(place), "globalmount");
    }

    /**
     * Where a driver publishes a volume for one Pod.
     *
     * @param name of the PersistentVolume, or of the Pod's volume
     */
    CsiVolumeDirectory published(String podUid, String name) {
        return new CsiVolumeDirectory(
                root.resolve("pods").resolve(named(podUid)).resolve(PUBLISHED).resolve(named(name)),
                "mount");
    }

    private static String named(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' cannot name a directory");
        }
        return name;
    }

    /** The places of a Pod that something was or should be published at. */
    List<CsiVolumeDirectory> publishedOf(String podUid) throws IOException {
        var places = new ArrayList<CsiVolumeDirectory>();
        for (var name : children(root.resolve("pods").resolve(named(podUid)).resolve(PUBLISHED))) {
            places.add(published(podUid, name));
        }
        return places;
    }

    /** Those of all Pods. */
    List<CsiVolumeDirectory> published() throws IOException {
        var places = new ArrayList<CsiVolumeDirectory>();
        for (var uid : children(root.resolve("pods"))) {
            if (NAME.matcher(uid).matches()) {
                places.addAll(publishedOf(uid));
            }
        }
        return places;
    }

    /** Removes what is empty above a place that was removed. */
    void removeEmptyParents(CsiVolumeDirectory place) throws IOException {
        var pods = root.resolve("pods");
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
