package dev.kaptan.agent.admission;

/** The result of kubelet admission for a Pod. */
public sealed interface PodAdmitResult {

    /** The Pod may run. */
    record Admitted() implements PodAdmitResult {}

    /**
     * The Pod must wait until the Pods it preempted have terminated, or until the Node object is
     * available.
     */
    record Deferred() implements PodAdmitResult {}

    /**
     * The Pod will never run on this node.
     *
     * @param reason the kubelet's CamelCase reason, such as {@code OutOfcpu}
     */
    record Rejected(String reason, String message) implements PodAdmitResult {}
}
