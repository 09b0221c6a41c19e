package dev.kaptan.agent.volume;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Where things of a Pod lie below the agent's data directory: as below upstream's. */
public final class PodDirectories {

    /** Anything else would lead to other directories of the node. */
    private static final Pattern UID = Pattern.compile("[\\w-]+");

    private final Path pods;

    public PodDirectories(Path dataDir) {
        this.pods = dataDir.toAbsolutePath().resolve("pods");
    }

    Path all() {
        return pods;
    }

    static boolean isUid(String name) {
        return UID.matcher(name).matches();
    }

    /**
     * @throws IllegalArgumentException for what cannot be a uid
     */
    Path of(String uid) {
        if (!isUid(uid)) {
            throw new IllegalArgumentException("not the uid of a Pod: " + uid);
        }
        return pods.resolve(uid);
    }

    /**
     * @param type the directory of a {@link VolumePlugin}
     */
    Path volume(String uid, String type, String name) {
        return of(uid).resolve("volumes").resolve(type).resolve(name);
    }

    /** A file that is there once an {@code emptyDir} was made completely. */
    Path ready(String uid, String type, String name) {
        return of(uid).resolve("plugins").resolve(type).resolve(name);
    }

    /** Where a part of a volume is mounted for a container to see it. */
    Path subPath(String uid, String volume, String container, int mount) {
        return subPaths(uid).resolve(volume).resolve(container).resolve(Integer.toString(mount));
    }

    /** Holds all {@link #subPath}s of a Pod. */
    Path subPaths(String uid) {
        return of(uid).resolve("volume-subpaths");
    }

    /** What the node gave a Pod that was resized. */
    public Path allocation(String uid) {
        return of(uid).resolve("allocation");
    }

    public Path hosts(String uid) {
        return of(uid).resolve("etc-hosts");
    }

    public Path resolvConf(String uid) {
        return of(uid).resolve("resolv.conf");
    }

    public Path hostname(String uid) {
        return of(uid).resolve("hostname");
    }

    /** The file that one run of a container writes its termination message to. */
    public Path terminationLog(String uid, String container, int attempt) {
        return of(uid).resolve("containers").resolve(container).resolve("termination-" + attempt);
    }
}
