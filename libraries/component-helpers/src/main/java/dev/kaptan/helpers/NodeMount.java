package dev.kaptan.helpers;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A file or directory of the host that the volumes of a node's Pods find under another path, like
 * an entry of kind's {@code extraMounts}.
 *
 * @param nodePath the absolute path that a hostPath or local volume names
 */
public record NodeMount(Path hostPath, Path nodePath, boolean readOnly) {
    /** A mount here gets the directories of the node's new PersistentVolumes, as in kind. */
    public static final Path CLAIMS = Path.of("/var/local-path-provisioner");

    /** Mounts here and below hold the seccomp profiles of type Localhost. */
    public static final Path SECCOMP = Path.of("/var/lib/kubelet/seccomp");

    private static final Pattern SYNTAX = Pattern.compile("([^:]+):(/[^:]+)(:ro)?");

    /**
     * Parses {@code HOST_PATH:NODE_PATH[:ro]}.
     *
     * @param base the directory against which a relative path of the host is resolved
     * @throws UserException if the text has another form
     */
    public static NodeMount parse(String text, Path base) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            throw new UserException(
                    "'%s' is not HOST_PATH:NODE_PATH[:ro] with an absolute NODE_PATH"
                            .formatted(text));
        }
        return new NodeMount(
                base.toAbsolutePath().resolve(parts.group(1)).normalize(),
                Path.of(parts.group(2)).normalize(),
                parts.group(3) != null);
    }

    @Override
    public String toString() {
        return hostPath + ":" + nodePath + (readOnly ? ":ro" : "");
    }
}
