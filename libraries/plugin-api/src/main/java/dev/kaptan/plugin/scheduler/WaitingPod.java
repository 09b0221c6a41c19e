package dev.kaptan.plugin.scheduler;

/**
 * A Pod that waits for a {@link PermitPlugin}, like upstream's {@code framework.WaitingPod}.
 * Thread-safe. Only the first decision counts, and none after the timeout.
 */
public interface WaitingPod {

    /** Returns the Pod. */
    PodInfo pod();

    /** Returns the Node on which the Pod's resources are reserved. */
    String nodeName();

    /** Allows the Pod. It is bound once no other plugin makes it wait. */
    void allow();

    /** Rejects the Pod, as {@link PermitResult.Rejected} does. */
    void reject(String reason);
}
