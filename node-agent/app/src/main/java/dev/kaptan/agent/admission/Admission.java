package dev.kaptan.agent.admission;

/** What the node says to a Pod. */
public sealed interface Admission {

    /** It may run. */
    record Admitted() implements Admission {}

    /** It must wait: for Pods that leave for it, or because the node is not known yet. */
    record Later() implements Admission {}

    /**
     * It will never run here.
     *
     * @param reason one CamelCase word of the kubelet's, such as {@code OutOfcpu}
     */
    record Refused(String reason, String message) implements Admission {}
}
