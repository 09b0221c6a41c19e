package dev.kaptan.agent.spec;

import dev.kaptan.runtime.adapter.RuntimeLabels;

/**
 * The container labels in which the agent stores state that must survive its restart. Labels that
 * upstream's kubelet also sets have the same names.
 */
public final class ContainerLabels {

    public static final String HASH = "io.kubernetes.container.hash";
    public static final String TERMINATION_MESSAGE_PATH =
            "io.kubernetes.container.terminationMessagePath";
    public static final String TERMINATION_MESSAGE_POLICY =
            "io.kubernetes.container.terminationMessagePolicy";
    public static final String GRACE_SECONDS = RuntimeLabels.GRACE_SECONDS;

    /** The CPU and memory that the container was created with, as a {@link ResizableResources}. */
    public static final String SIZE = "dev.kaptan.container.size";

    /**
     * The number of RestartAllContainers restarts before the container was created; absent if zero.
     */
    public static final String ROUND = "dev.kaptan.container.round";

    /**
     * The comma-separated, zero-based indexes of the container's recursively read-only {@code
     * volumeMounts}; absent if there are none.
     */
    public static final String RECURSIVE_READ_ONLY = "dev.kaptan.container.recursive-read-only";

    private ContainerLabels() {}
}
