package dev.kaptan.agent.volume;

import dev.kaptan.agent.hostpath.HostPathRedirects;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.runtime.cgroup.RootCommands;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The layout of a Pod's files in the agent's data directory, which matches upstream's. */
public final class PodDirectories {

    /** Allows only UIDs that cannot cause path traversal. */
    private static final Pattern UID = Pattern.compile("[\\w-]+");

    private final Path pods;
    private final HostPathRedirects redirects;
    private final NodeMounts mounts;
    private final @Nullable RootCommands helper;

    public PodDirectories(Path dataDir) {
        this(dataDir, Map.of(), List.of(), null);
    }

    /**
     * @param engineDirectories the engine's directories, by the paths under which Pods mount them
     * @param helper changes mounts and owners for an agent without root; null if it needs none
     */
    public PodDirectories(
            Path dataDir,
            Map<Path, Path> engineDirectories,
            List<NodeMount> mounts,
            @Nullable RootCommands helper) {
        this.helper = helper;
        this.mounts = new NodeMounts(mounts, dataDir.toAbsolutePath());
        this.pods = dataDir.toAbsolutePath().resolve("pods");
        var redirected = new HashMap<>(engineDirectories);
        redirected.putAll(NodeLogDirectory.of(dataDir.toAbsolutePath()).byStandardPath());
        this.redirects = new HostPathRedirects(redirected);
    }

    @Nullable RootCommands helper() {
        return helper;
    }

    NodeMounts mounts() {
        return mounts;
    }

    HostPathRedirects redirects() {
        return redirects;
    }

    /** Returns the agent's data directory. */
    public Path node() {
        return pods.resolveSibling("");
    }

    Path all() {
        return pods;
    }

    public static boolean isUid(String name) {
        return UID.matcher(name).matches();
    }

    /**
     * Returns a Pod's directory.
     *
     * @throws IllegalArgumentException if the UID is invalid
     */
    Path of(String uid) {
        if (!isUid(uid)) {
            throw new IllegalArgumentException("invalid Pod UID: " + uid);
        }
        return pods.resolve(uid);
    }

    /**
     * Returns the directory of a Pod's volume.
     *
     * @param type the result of {@link VolumePlugin#directory}
     */
    Path volume(String uid, String type, String name) {
        return volumes(uid, type).resolve(name);
    }

    private Path volumes(String uid, String type) {
        return of(uid).resolve("volumes").resolve(type);
    }

    /** Returns the directory that has one for each {@code emptyDir} volume of a Pod. */
    public Path emptyDirs(String uid) {
        return volumes(uid, EmptyDirVolumePlugin.DIRECTORY);
    }

    /** Returns the UIDs of the Pods that have a directory. */
    public Set<String> uids() throws IOException {
        try (var entries = Files.list(pods)) {
            return entries.map(each -> each.getFileName().toString())
                    .filter(PodDirectories::isUid)
                    .collect(Collectors.toSet());
        } catch (NoSuchFileException | NotDirectoryException none) {
            return Set.of();
        }
    }

    /** Returns the UIDs of the Pods that have set up a claim whose volume's path matches. */
    public Set<String> claimingPods(Predicate<Path> volume) throws IOException {
        var claiming = new HashSet<String>();
        for (var uid : uids()) {
            try (var links =
                    Files.newDirectoryStream(
                            volumes(uid, PvcVolumePlugin.DIRECTORY), Files::isSymbolicLink)) {
                for (var link : links) {
                    if (volume.test(Files.readSymbolicLink(link))) {
                        claiming.add(uid);
                    }
                }
            } catch (NoSuchFileException none) {
                // The Pod has no claim, or is gone.
            }
        }
        return claiming;
    }

    /** Returns the file in which a plugin keeps the state of a volume. */
    Path pluginState(String uid, String type, String name) {
        return of(uid).resolve("plugins").resolve(type).resolve(name);
    }

    /** Returns the mount point of a subPath for a container. */
    Path subPath(String uid, String volume, String container, int mount) {
        return subPaths(uid).resolve(volume).resolve(container).resolve(Integer.toString(mount));
    }

    /** Returns the directory that holds all subPath mount points of a Pod. */
    Path subPaths(String uid) {
        return of(uid).resolve("volume-subpaths");
    }

    /** Returns the allocation checkpoint of a resized Pod. */
    public Path allocation(String uid) {
        return of(uid).resolve("allocation");
    }

    public Path hosts(String uid) {
        return of(uid).resolve("etc-hosts");
    }

    public Path resolvConf(String uid) {
        return of(uid).resolve("resolv.conf");
    }

    /** Returns the file that records for which sandbox {@link #resolvConf} was written. */
    Path sandboxMarker(String uid) {
        return of(uid).resolve("sandbox");
    }

    public Path hostname(String uid) {
        return of(uid).resolve("hostname");
    }

    /** Returns the file to which a container instance writes its termination message. */
    public Path terminationLog(String uid, String container, int attempt) {
        return of(uid).resolve("containers").resolve(container).resolve("termination-" + attempt);
    }
}
