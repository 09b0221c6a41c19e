package dev.kaptan.agent.admission;

/** What the node says to a Pod. */
public sealed interface PodAdmitResult {

    /** It may run. */
    record Admitted() implements PodAdmitResult {}

    /** It must wait: for Pods that leave for it, or because the node is not known yet. */
    record Deferred() implements PodAdmitResult {}

    /**
     * It will never run here.
     *
     * @param reason one CamelCase word of the kubelet's, such as {@code OutOfcpu}
     */
    record Rejected(String reason, String message) implements PodAdmitResult {}
}
