package dev.kaptan.agent.spec;

/**
 * The container labels that store what the agent needs after a restart. The names match those of
 * upstream's kubelet.
 */
public final class ContainerLabels {

    public static final String HASH = "io.kubernetes.container.hash";
    public static final String TERMINATION_MESSAGE_PATH =
            "io.kubernetes.container.terminationMessagePath";
    public static final String TERMINATION_MESSAGE_POLICY =
            "io.kubernetes.container.terminationMessagePolicy";
    public static final String GRACE_SECONDS = "io.kubernetes.pod.terminationGracePeriod";

    /** The CPU and memory that the container was created with, as a {@link ResizableResources}. */
    public static final String SIZE = "dev.kaptan.container.size";

    /**
     * How often all containers of the Pod had been restarted together when it was created; absent
     * if never.
     */
    public static final String ROUND = "dev.kaptan.container.round";

    /**
     * The comma-separated, zero-based indexes of its recursively read-only {@code volumeMounts};
     * absent if there are none.
     */
    public static final String RECURSIVE_READ_ONLY = "dev.kaptan.container.recursive-read-only";

    private ContainerLabels() {}
}
