package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.Mount;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.dockerjava.api.model.BindOptions;
import com.github.dockerjava.api.model.BindPropagation;
import com.github.dockerjava.api.model.MountType;


import org.jspecify.annotations.Nullable;

/** Writes a mount in the engine's terms. */
final class DockerBindMounts {

    private DockerBindMounts() {}

    /** Unlike a bind in the old notation, this fails where the host's path is missing. */
    static com.github.dockerjava.api.model.Mount of(Mount mount) {
        return new com.github.dockerjava.api.model.Mount()
                .withType(MountType.BIND)
                .withSource(mount.hostPath())
                .withTarget(mount.containerPath())
                .withReadOnly(mount.readOnly())
                .withBindOptions(options(mount));
    }

    /** Left out, it is private, and the engine also allows directories that hold its own files. */
    private static @Nullable BindOptions options(Mount mount) {
        return switch (mount.propagation()) {
            case NONE -> mount.readOnly() ? new ReadOnlyOptions(mount.recursiveReadOnly()) : null;
            case HOST_TO_CONTAINER -> new BindOptions().withPropagation(BindPropagation.R_SLAVE);
            case BIDIRECTIONAL -> new BindOptions().withPropagation(BindPropagation.R_SHARED);
        };
    }

    /**
     * What docker-java does not know. Engines since API 1.44 extend read-only mounts to what is
     * mounted below them unless told otherwise; older ones never do, and ignore both fields.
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
