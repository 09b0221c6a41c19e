package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.dockerjava.api.model.BindOptions;
import com.github.dockerjava.api.model.BindPropagation;
import com.github.dockerjava.api.model.MountType;

import dev.kaptan.runtime.Mount;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;

/** Translates a mount to the Docker Engine API. */
final class DockerBindMounts {

    private DockerBindMounts() {}

    /** Docker rejects two mounts at one path. With containerd, the later one covers the other. */
    static List<com.github.dockerjava.api.model.Mount> of(List<Mount> mounts) {
        var byPath = new LinkedHashMap<String, Mount>();
        mounts.forEach(
                mount -> byPath.put(Path.of(mount.containerPath()).normalize().toString(), mount));
        return byPath.values().stream().map(DockerBindMounts::of).toList();
    }

    /** Creates a bind mount that, unlike a legacy bind, fails if the host path is missing. */
    static com.github.dockerjava.api.model.Mount of(Mount mount) {
        return new com.github.dockerjava.api.model.Mount()
                .withType(MountType.BIND)
                .withSource(mount.hostPath())
                .withTarget(mount.containerPath())
                .withReadOnly(mount.readOnly())
                .withBindOptions(options(mount));
    }

    /**
     * Returns the bind options, or null for Docker's defaults. Private propagation is never set
     * explicitly, because Docker then rejects directories that contain its data directory.
     */
    private static @Nullable BindOptions options(Mount mount) {
        return switch (mount.propagation()) {
            case NONE -> mount.readOnly() ? new ReadOnlyOptions(mount.recursiveReadOnly()) : null;
            case HOST_TO_CONTAINER -> new BindOptions().withPropagation(BindPropagation.R_SLAVE);
            case BIDIRECTIONAL -> new BindOptions().withPropagation(BindPropagation.R_SHARED);
        };
    }

    /**
     * The recursive read-only bind options, which docker-java lacks. Since API 1.44, Docker makes
     * read-only mounts recursive by default. Older versions never do, and ignore these options.
     */
    private static final class ReadOnlyOptions extends BindOptions {
        private static final long serialVersionUID = 1L;

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonProperty("ReadOnlyNonRecursive")
        private final boolean flat;

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @JsonProperty("ReadOnlyForceRecursive")
        private final boolean recursive;

        ReadOnlyOptions(boolean recursive) {
            this.flat = !recursive;
            this.recursive = recursive;
            if (recursive) {
                withPropagation(BindPropagation.R_PRIVATE);
            }
        }
    }
}
