package dev.kaptan.agent.spec;

/**
 * What the agent must know of a container after a restart, kept as labels of the container. The
 * names are those that upstream's kubelet gives them.
 */
public final class ContainerLabels {

    public static final String HASH = "io.kubernetes.container.hash";
    public static final String TERMINATION_MESSAGE_PATH =
            "io.kubernetes.container.terminationMessagePath";
    public static final String TERMINATION_MESSAGE_POLICY =
            "io.kubernetes.container.terminationMessagePolicy";
    public static final String GRACE_SECONDS = "io.kubernetes.pod.terminationGracePeriod";

    /**
     * CPU and memory that it was created with: a {@link ResizableResources}.
     */
    public static final String SIZE = "dev.kaptan.container.size";

    /** How often all containers of its Pod had begun anew before it was made; absent for never. */
    public static final String ROUND = "dev.kaptan.container.round";

    /**
     * Which of its {@code volumeMounts} extend read-only to what is mounted below: their places in
     * the list, from 0, with commas between them; absent for none.
     */
    public static final String RECURSIVE_READ_ONLY = "dev.kaptan.container.recursive-read-only";

    private ContainerLabels() {}
}
